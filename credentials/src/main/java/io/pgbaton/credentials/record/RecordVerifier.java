package io.pgbaton.credentials.record;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.credentials.CertificateSignature;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.HeartbeatKeys;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.record.RefusedRecord.Reason;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Decides which records one consumer may see (rule D3). It runs before any other processing, so the first validly
/// signed decision in the log wins (rule O4). Not thread-safe.
public final class RecordVerifier {

    private static final Map<String, Topic> TOPICS =
            Arrays.stream(Topic.values()).collect(Collectors.toUnmodifiableMap(Topic::topicName, Function.identity()));

    private static final int LONGEST_SHOWN = 300;

    private final LiveCredentials credentials;
    private final SignatureRules rules;
    private final RefusedRecord.Listener listener;
    private final KnownSigners signers = new KnownSigners();
    private final BusClock clock;
    private final ReplayWatch replays;
    private final KeyedHash hash = new KeyedHash();

    public RecordVerifier(
            LiveCredentials credentials, SignatureRules rules, BusClock clock, RefusedRecord.Listener listener) {
        this.credentials = credentials;
        this.rules = rules;
        this.listener = listener;
        this.clock = clock;
        this.replays = new ReplayWatch(clock);
    }

    /// Whether the consumer may see the record. Violations are reported to the listener even if the record is
    /// accepted.
    public boolean accepts(SignedRecord record) {
        return accepts(record, record.appended());
    }

    /// Like [#accepts(SignedRecord)], for a misconfigured topic whose timestamps are set by the producer. A revoked
    /// signer could backdate its records, so the signer must be valid at the current time. Decisions and views are
    /// exempt: they must stay valid after a key rotation, or no lease could be held.
    public boolean acceptsSelfDated(SignedRecord record) {
        Topic topic = TOPICS.get(record.topic());
        Instant now = Instant.ofEpochMilli(clock.millis(record.topic(), record.partition()));
        boolean stands = topic == Topic.DECISIONS || topic == Topic.VIEWS || now.isBefore(record.appended());
        return accepts(record, stands ? record.appended() : now);
    }

    /// `at` is the time at which the signer must be valid.
    private boolean accepts(SignedRecord record, Instant at) {
        String cluster = record.key() == null ? "" : new String(record.key(), StandardCharsets.UTF_8);
        SignatureRules.Mode mode = rules.of(cluster);
        if (mode == SignatureRules.Mode.OFF) {
            return true;
        }
        Wrong wrong = wrong(record, at);
        if (wrong == null) {
            return true;
        }
        boolean dropped = mode == SignatureRules.Mode.REQUIRE;
        listener.refused(
                new RefusedRecord(record.topic(), shown(cluster), wrong.reason(), shown(wrong.details()), dropped));
        return !dropped;
    }

    /// The sender of an invalid record controls its content.
    private static String shown(String foreign) {
        return PrintableText.shortened(PrintableText.of(foreign), LONGEST_SHOWN);
    }

    private record Wrong(Reason reason, String details) {}

    private @Nullable Wrong wrong(SignedRecord record, Instant at) {
        if (record.signature() == null) {
            return new Wrong(Reason.UNSIGNED, "the record has no signature");
        }
        try {
            Topic topic = TOPICS.get(record.topic());
            RecordSignature signature = RecordSignature.read(record.signature()).orElse(null);
            RecordHead head = topic == null
                    ? null
                    : RecordHead.read(topic, record.value()).orElse(null);
            if (topic == null || signature == null || head == null) {
                return new Wrong(Reason.MALFORMED, "the record or its signature is malformed");
            }
            Credentials now = credentials.current();
            signers.under(now);
            return switch (signature.form()) {
                case KEYED_HASH -> wrongReport(record, signature, head, now, at);
                case CERTIFICATE ->
                    wrongSigner(record, signature, who -> SpeakingRights.mayWrite(who, topic, head), now, at);
            };
        } catch (RuntimeException e) {
            // after an exception, the Kafka client would deliver the record unverified
            return new Wrong(Reason.MALFORMED, "the record or its signature is malformed: " + e);
        }
    }

    private @Nullable Wrong wrongReport(
            SignedRecord record, RecordSignature signature, RecordHead head, Credentials now, Instant at) {
        if (!record.topic().equals(Topic.HEARTBEATS.topicName()) || !SpeakingRights.isReport(head)) {
            return new Wrong(Reason.NOT_ENTITLED, "only node reports may be signed without a certificate");
        }
        HeartbeatKeys.Reader reader = now.identity() instanceof Identity.Service(String _, Identity.Kind kind, String _)
                        && kind == Identity.Kind.MONITOR
                ? HeartbeatKeys.Reader.MONITOR
                : HeartbeatKeys.Reader.FAILOVER;
        KnownSigners.Node node =
                signers.node(head, signature.signer(), reader, now).orElse(null);
        List<byte[]> content = signature.content(record.topic(), record.key(), record.value());
        if (node == null || !hash.fits(node.keys(), reader, signature.signature(), content)) {
            return new Wrong(Reason.FORGED, "the signature does not match the key of " + of(head));
        }
        signers.remember(node);
        return at.isBefore(node.to())
                ? wrongTime(record, node.name(), signature.stamp())
                : new Wrong(Reason.UNTRUSTED, "the certificate of " + of(head) + " is revoked");
    }

    private static String of(RecordHead head) {
        return "node " + head.node() + " of cluster " + head.cluster();
    }

    private @Nullable Wrong wrongSigner(
            SignedRecord record, RecordSignature signature, Predicate<Identity> mayWrite, Credentials now, Instant at) {
        KnownSigners.Certified signer =
                signers.certified(signature.signer(), now.trusted()).orElse(null);
        if (signer == null || !signer.identity().fleet().equals(now.identity().fleet())) {
            return new Wrong(Reason.UNTRUSTED, "the signer's certificate was not issued by this fleet's CA");
        }
        Identity who = signer.identity();
        if (!signer.countsAt(at)) {
            return new Wrong(
                    Reason.UNTRUSTED,
                    "the certificate of " + who.uri() + " is expired or revoked: it is valid only from " + signer.from() + " to "
                            + signer.to());
        }
        // cheap checks come first, so that flooding a topic cannot keep consumers busy verifying signatures
        if (!mayWrite.test(who)) {
            return new Wrong(Reason.NOT_ENTITLED, who.uri() + " is not authorized to write this record to this topic");
        }
        if (!ReplayWatch.isInTime(
                record.topic(), signature.stamp().millis(), record.appended().toEpochMilli())) {
            return new Wrong(Reason.OUTDATED, late(record, signature.stamp()));
        }
        return isSignedBy(signer.key(), signature, record)
                ? wrongTime(record, who.uri(), signature.stamp())
                : new Wrong(Reason.FORGED, "the signature does not match the key of " + who.uri());
    }

    private @Nullable Wrong wrongTime(SignedRecord record, String speaker, ReplayWatch.Stamp stamp) {
        Optional<Reason> reason = replays.problem(record, speaker, stamp);
        if (reason.isEmpty()) {
            return null;
        }
        return new Wrong(reason.get(), reason.get() == Reason.REPLAYED ? "the record is a duplicate of an earlier one" : late(record, stamp));
    }

    private static String late(SignedRecord record, ReplayWatch.Stamp stamp) {
        return "the record was signed " + (record.appended().toEpochMilli() - stamp.millis()) / 1_000
                + " s before Kafka appended it: it was replayed, or the sender's clock was wrong";
    }

    private static boolean isSignedBy(PublicKey key, RecordSignature found, SignedRecord record) {
        try {
            return CertificateSignature.fits(
                    key, found.content(record.topic(), record.key(), record.value()), found.signature());
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
