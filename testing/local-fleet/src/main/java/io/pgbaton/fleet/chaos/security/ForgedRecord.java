package io.pgbaton.fleet.chaos.security;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.JsonCodec;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A record from an unauthorized sender. `signature` is copied from a genuine record. If it is null, the sender can
/// use only its own key.
@SuppressWarnings("ArrayRecordComponent") // equals and hashCode compare the contents
public record ForgedRecord(Topic topic, String cluster, byte[] value, byte @Nullable [] signature) {

    public static ForgedRecord of(Topic topic, String cluster, Object content) {
        return new ForgedRecord(topic, cluster, JsonCodec.write(content), null);
    }

    public ForgedRecord withSignature(byte[] genuine) {
        return new ForgedRecord(topic, cluster, value, genuine);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ForgedRecord record
                && topic == record.topic
                && cluster.equals(record.cluster)
                && Arrays.equals(value, record.value)
                && Arrays.equals(signature, record.signature);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(value);
    }

    @Override
    public String toString() {
        return topic + " " + new String(value, java.nio.charset.StandardCharsets.UTF_8);
    }
}
