package io.pgbaton.credentials.signing;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.credentials.CertificateSignature;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.HeartbeatKeys;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.signing.SignatureViolation.Reason;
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

    private static final int MAX_TEXT_LENGTH = 300;

    /// The first decisions that a starting consumer reads cannot be checked for replays. That is no sign of an
    /// attack, so it is not reported.
    private static final Violation BEFORE_READ_START = new Violation(Reason.OUTDATED, "signed before the read start");

    private final LiveCredentials credentials;
    private final SignatureRules rules;
    private final SignatureViolation.Listener listener;
    private final SignerCache signers = new SignerCache();
    private final KafkaClock clock;
    private final OwnSignatures own;
    private final ReplayDetector replays;
    private final ReportHmac hash = new ReportHmac();

    public RecordVerifier(
            LiveCredentials credentials, SignatureRules rules, KafkaClock clock, SignatureViolation.Listener listener) {
        this(credentials, rules, clock, listener, new OwnSignatures(0));
    }

    public RecordVerifier(
            LiveCredentials credentials,
            SignatureRules rules,
            KafkaClock clock,
            SignatureViolation.Listener listener,
            OwnSignatures own) {
        this.own = own;
        this.credentials = credentials;
        this.rules = rules;
        this.listener = listener;
        this.clock = clock;
        this.replays = new ReplayDetector(clock);
    }

    /// Whether the consumer may see the record. Violations are reported to the listener even if the record is
    /// accepted.
    public boolean accepts(SignedRecord record) {
        return accepts(record, record.appended());
    }

    /// Like [#accepts(SignedRecord)], for a misconfigured topic whose timestamps are set by the producer. A revoked
    /// signer could backdate its records, so the signer must be valid at the current time. Decisions and views are
    /// exempt: they must stay valid after a key rotation, or no lease could be held.
    public boolean acceptsWithCreateTime(SignedRecord record) {
        Topic topic = TOPICS.get(record.topic());
        Instant now = Instant.ofEpochMilli(clock.millis(record.topic(), record.partition()));
        boolean useRecordTime = topic == Topic.DECISIONS || topic == Topic.VIEWS || now.isBefore(record.appended());
        return accepts(record, useRecordTime ? record.appended() : now);
    }

    /// From here on, rejects every record in the partition that is older than its sender's latest accepted one.
    /// A consumer that has skipped records must call this, or a replay of one would not be detected.
    public void markSkippedAsSeen(String topic, int partition) {
        replays.markSkippedAsSeen(topic, partition);
    }

    /// `at` is the time at which the signer must be valid.
    private boolean accepts(SignedRecord record, Instant at) {
        String cluster = record.key() == null ? "" : new String(record.key(), StandardCharsets.UTF_8);
        SignatureRules.Mode mode = rules.of(cluster);
        if (mode == SignatureRules.Mode.OFF) {
            return true;
        }
        Violation violation = violation(record, at);
        if (violation == null) {
            return true;
        }
        boolean dropped = mode == SignatureRules.Mode.REQUIRE;
        if (violation.equals(BEFORE_READ_START)) {
            return !dropped;
        }
        listener.refused(new SignatureViolation(
                record.topic(), sanitize(cluster), violation.reason(), sanitize(violation.details()), dropped));
        return !dropped;
    }

    /// The sender of an invalid record controls its content.
    private static String sanitize(String untrusted) {
        return PrintableText.shortened(PrintableText.of(untrusted), MAX_TEXT_LENGTH);
    }

    private record Violation(Reason reason, String details) {}

    private @Nullable Violation violation(SignedRecord record, Instant at) {
        if (record.signature() == null) {
            return new Violation(Reason.UNSIGNED, "the record has no signature");
        }
        try {
            Topic topic = TOPICS.get(record.topic());
            RecordSignature signature = RecordSignature.read(record.signature()).orElse(null);
            RecordSummary head = topic == null
                    ? null
                    : RecordSummary.read(topic, record.value()).orElse(null);
            if (topic == null || signature == null || head == null) {
                return new Violation(Reason.MALFORMED, "the record or its signature is malformed");
            }
            Credentials now = credentials.current();
            signers.invalidateIfChanged(now);
            return switch (signature.form()) {
                case KEYED_HASH -> checkReport(record, signature, head, now, at);
                case CERTIFICATE ->
                    checkSigner(
                            record, signature, identity -> PublishPermissions.mayWrite(identity, topic, head), now, at);
            };
        } catch (RuntimeException e) {
            // after an exception, the Kafka client would deliver the record unverified
            return new Violation(Reason.MALFORMED, "the record or its signature is malformed: " + e);
        }
    }

    private @Nullable Violation checkReport(
            SignedRecord record, RecordSignature signature, RecordSummary head, Credentials now, Instant at) {
        if (!record.topic().equals(Topic.HEARTBEATS.topicName()) || !PublishPermissions.isReport(head)) {
            return new Violation(Reason.NOT_ENTITLED, "only node reports may be signed without a certificate");
        }
        HeartbeatKeys.Reader reader = now.identity() instanceof Identity.Service(String _, Identity.Kind kind, String _)
                        && kind == Identity.Kind.MONITOR
                ? HeartbeatKeys.Reader.MONITOR
                : HeartbeatKeys.Reader.FAILOVER;
        SignerCache.Node node =
                signers.node(head, signature.signer(), reader, now).orElse(null);
        List<byte[]> content = signature.content(record.topic(), record.key(), record.value());
        if (node == null || !hash.verify(node.keys(), reader, signature.signature(), content)) {
            return new Violation(Reason.FORGED, "the signature does not match the key of " + describeNode(head));
        }
        signers.remember(node);
        return at.isBefore(node.to())
                ? checkReplay(record, node.name(), signature.stamp())
                : new Violation(Reason.UNTRUSTED, "the certificate of " + describeNode(head) + " is revoked");
    }

    private static String describeNode(RecordSummary head) {
        return "node " + head.node() + " of cluster " + head.cluster();
    }

    private @Nullable Violation checkSigner(
            SignedRecord record, RecordSignature signature, Predicate<Identity> mayWrite, Credentials now, Instant at) {
        SignerCache.Certified signer =
                signers.certified(signature.signer(), now.trusted()).orElse(null);
        if (signer == null || !signer.identity().fleet().equals(now.identity().fleet())) {
            return new Violation(Reason.UNTRUSTED, "the signer's certificate was not issued by this fleet's CA");
        }
        Identity identity = signer.identity();
        if (!signer.isValidAt(at)) {
            return new Violation(
                    Reason.UNTRUSTED,
                    "the certificate of " + identity.uri() + " is expired or revoked: it is valid only from "
                            + signer.from() + " to " + signer.to());
        }
        // cheap checks come first, so that flooding a topic cannot keep consumers busy verifying signatures
        if (!mayWrite.test(identity)) {
            return new Violation(
                    Reason.NOT_ENTITLED, identity.uri() + " is not authorized to write this record to this topic");
        }
        if (!ReplayDetector.isInTime(
                record.topic(), signature.stamp().millis(), record.appended().toEpochMilli())) {
            return new Violation(Reason.OUTDATED, describeDelay(record, signature.stamp()));
        }
        return isSignedBy(signer.key(), signature, record)
                ? checkReplay(record, identity.uri(), signature.stamp())
                : new Violation(Reason.FORGED, "the signature does not match the key of " + identity.uri());
    }

    private @Nullable Violation checkReplay(SignedRecord record, String sender, ReplayDetector.Stamp stamp) {
        Optional<Reason> reason = replays.problem(record, sender, stamp);
        if (reason.isEmpty()) {
            return null;
        }
        if (reason.get() == Reason.OUTDATED
                && ReplayDetector.isInTime(
                        record.topic(), stamp.millis(), record.appended().toEpochMilli())) {
            return BEFORE_READ_START;
        }
        return new Violation(
                reason.get(),
                reason.get() == Reason.REPLAYED
                        ? "the record is a duplicate of an earlier one"
                        : describeDelay(record, stamp));
    }

    private static String describeDelay(SignedRecord record, ReplayDetector.Stamp stamp) {
        return "the record was signed " + (record.appended().toEpochMilli() - stamp.millis()) / 1_000
                + " s before Kafka appended it: it was replayed, or the sender's clock was wrong";
    }

    private boolean isSignedBy(PublicKey key, RecordSignature found, SignedRecord record) {
        try {
            List<byte[]> content = found.content(record.topic(), record.key(), record.value());
            return own.remove(content, found.signature())
                    || CertificateSignature.verify(key, content, found.signature());
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
