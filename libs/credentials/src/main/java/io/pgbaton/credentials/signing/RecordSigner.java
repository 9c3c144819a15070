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
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Signs the records of one producer. Producers must not share a signer, or records would arrive out of sequence.
public final class RecordSigner {

    /// The name of the Kafka header that holds the signature.
    public static final String HEADER = "pgbaton-signature";

    private final LiveCredentials credentials;
    private final KafkaClock clock;
    private final long producerId = ThreadLocalRandom.current().nextLong();
    private final AtomicLong sequence = new AtomicLong();

    public RecordSigner(LiveCredentials credentials, KafkaClock clock) {
        this.credentials = credentials;
        this.clock = clock;
    }

    /// Returns the header value. `partition` is null if the producer chooses it.
    public byte[] sign(String topic, @Nullable Integer partition, byte @Nullable [] key, byte @Nullable [] value) {
        Credentials current = credentials.current();
        ReplayDetector.Stamp stamp =
                new ReplayDetector.Stamp(producerId, sequence.incrementAndGet(), clock.millis(topic, partition));
        HeartbeatKeys keys = current.heartbeats();
        if (current.identity() instanceof Identity.Node
                && topic.equals(Topic.HEARTBEATS.topicName())
                && !keys.certificate().isEmpty()) {
            RecordSignature unsigned = RecordSignature.unsigned(
                    Form.KEYED_HASH, stamp, keys.certificate().getBytes(StandardCharsets.US_ASCII));
            return unsigned.with(new ReportHmac().sign(keys, unsigned.content(topic, key, value)))
                    .encoded();
        }
        return byCertificate(current.records(), stamp, topic, key, value);
    }

    private static byte[] byCertificate(
            Credentials.CertifiedKey signingKey,
            ReplayDetector.Stamp stamp,
            String topic,
            byte @Nullable [] key,
            byte @Nullable [] value) {
        try {
            RecordSignature unsigned = RecordSignature.unsigned(
                    Form.CERTIFICATE, stamp, signingKey.certificate().getEncoded());
            return unsigned.with(CertificateSignature.sign(signingKey.key(), unsigned.content(topic, key, value)))
                    .encoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to sign with a previously validated key", e);
        }
    }
}
