package io.pgbaton.credentials.signing;

import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.CertificateSignature;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.HeartbeatKeys;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.signing.RecordSignature.Form;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Signs the records of one producer. Producers must not share a signer, or records would arrive out of sequence.
public final class RecordSigner {

    /// The name of the Kafka header that holds the signature.
    public static final String HEADER = "pgbaton-signature";

    private static final ThreadLocal<ReportHmac> HMAC = ThreadLocal.withInitial(ReportHmac::new);

    private final Supplier<Credentials> credentials;
    private final KafkaClock clock;
    private final OwnSignatures own;
    private final long producerId = ThreadLocalRandom.current().nextLong();
    private final AtomicLong sequence = new AtomicLong();

    public RecordSigner(LiveCredentials credentials, KafkaClock clock) {
        this(credentials::current, clock, new OwnSignatures(0));
    }

    public RecordSigner(Supplier<Credentials> credentials, KafkaClock clock, OwnSignatures own) {
        this.own = own;
        this.credentials = credentials;
        this.clock = clock;
    }

    /// Returns the header value. `partition` is null if the producer chooses it.
    public byte[] sign(String topic, @Nullable Integer partition, byte @Nullable [] key, byte @Nullable [] value) {
        Credentials current = credentials.get();
        ReplayDetector.Stamp stamp =
                new ReplayDetector.Stamp(producerId, sequence.incrementAndGet(), clock.millis(topic, partition));
        HeartbeatKeys keys = current.heartbeats();
        if (current.identity() instanceof Identity.Node
                && topic.equals(Topic.HEARTBEATS.topicName())
                && !keys.certificate().isEmpty()) {
            RecordSignature unsigned = RecordSignature.unsigned(
                    Form.KEYED_HASH, stamp, keys.certificate().getBytes(StandardCharsets.US_ASCII));
            return unsigned.with(HMAC.get().sign(keys, unsigned.content(topic, key, value)))
                    .encoded();
        }
        return byCertificate(current.records(), stamp, topic, key, value);
    }

    private byte[] byCertificate(
            Credentials.CertifiedKey signingKey,
            ReplayDetector.Stamp stamp,
            String topic,
            byte @Nullable [] key,
            byte @Nullable [] value) {
        try {
            RecordSignature unsigned = RecordSignature.unsigned(
                    Form.CERTIFICATE, stamp, signingKey.certificate().getEncoded());
            List<byte[]> content = unsigned.content(topic, key, value);
            byte[] signature = CertificateSignature.sign(signingKey.key(), content);
            own.add(content, signature);
            return unsigned.with(signature).encoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to sign with a previously validated key", e);
        }
    }
}
