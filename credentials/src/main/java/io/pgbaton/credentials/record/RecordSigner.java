package io.pgbaton.credentials.record;

import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.CertificateSignature;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.HeartbeatKeys;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.record.RecordSignature.Form;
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
    private final BusClock clock;
    private final long run = ThreadLocalRandom.current().nextLong();
    private final AtomicLong numbers = new AtomicLong();

    public RecordSigner(LiveCredentials credentials, BusClock clock) {
        this.credentials = credentials;
        this.clock = clock;
    }

    /// Returns the header value. `partition` is null if the producer chooses it.
    public byte[] sign(String topic, @Nullable Integer partition, byte @Nullable [] key, byte @Nullable [] value) {
        Credentials now = credentials.current();
        ReplayWatch.Stamp stamp = new ReplayWatch.Stamp(run, numbers.incrementAndGet(), clock.millis(topic, partition));
        HeartbeatKeys keys = now.heartbeats();
        if (now.identity() instanceof Identity.Node
                && topic.equals(Topic.HEARTBEATS.topicName())
                && !keys.certificate().isEmpty()) {
            RecordSignature bare = RecordSignature.by(
                    Form.KEYED_HASH, stamp, keys.certificate().getBytes(StandardCharsets.US_ASCII));
            return bare.with(new KeyedHash().of(keys, bare.content(topic, key, value)))
                    .written();
        }
        return byCertificate(now.records(), stamp, topic, key, value);
    }

    private static byte[] byCertificate(
            Credentials.KeyPairOf own,
            ReplayWatch.Stamp stamp,
            String topic,
            byte @Nullable [] key,
            byte @Nullable [] value) {
        try {
            RecordSignature bare = RecordSignature.by(
                    Form.CERTIFICATE, stamp, own.certificate().getEncoded());
            return bare.with(CertificateSignature.of(own.key(), bare.content(topic, key, value)))
                    .written();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to sign with a previously validated key", e);
        }
    }
}
