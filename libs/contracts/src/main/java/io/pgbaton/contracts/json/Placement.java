package io.pgbaton.contracts.json;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.request.Request;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Checks that a record is in the right place in Kafka (rule D1): its key, its partition and its body must all
/// identify the same cluster. Any other record was copied or written by another application, and has no defined
/// order relative to that cluster's records.
///
/// `partitions` is the partition count that all topics share.
public record Placement(int partitions) {

    private static final String NO_KEY = "the record has no key";

    /// Reads a record. Returns [JsonCodec.Misplaced] if its key, partition and body do not match.
    public <T> JsonCodec.Read<T> read(byte @Nullable [] key, int partition, byte @Nullable [] value, Class<T> type) {
        Optional<String> wrong = partitionProblem(key, partition);
        return wrong.isPresent() ? new JsonCodec.Misplaced<>(wrong.get()) : readAnywhere(key, value, type);
    }

    /// Reads a record and checks only that its key matches its body. This is for consumers that make no decisions,
    /// which must accept records from both before and after partitions were added.
    public static <T> JsonCodec.Read<T> readAnywhere(byte @Nullable [] key, byte @Nullable [] value, Class<T> type) {
        if (key == null) {
            return new JsonCodec.Misplaced<>(NO_KEY);
        }
        JsonCodec.Read<T> read = value == null ? new JsonCodec.Malformed<>("no value") : JsonCodec.read(value, type);
        return read instanceof JsonCodec.Known<T>(T body)
                ? keyMismatch(key, body).orElse(read)
                : read;
    }

    private Optional<String> partitionProblem(byte @Nullable [] key, int partition) {
        if (key == null) {
            return Optional.of(NO_KEY);
        }
        int expected = partitionOf(key);
        return expected == partition
                ? Optional.empty()
                : Optional.of("the key \"" + printableKey(key) + "\" belongs in partition " + expected
                        + ": the partition count was changed, or the record was copied");
    }

    private static <T> Optional<JsonCodec.Read<T>> keyMismatch(byte[] key, T body) {
        String name = new String(key, StandardCharsets.UTF_8);
        return clusterOf(body)
                .filter(cluster -> !cluster.name().equals(name))
                .map(cluster -> new JsonCodec.Misplaced<>(
                        "the record is for cluster " + cluster + ", but its key is \"" + printableKey(key) + "\""));
    }

    private static Optional<ClusterId> clusterOf(Object body) {
        return switch (body) {
            case Report report -> Optional.of(report.cluster());
            case Decision decision -> Optional.of(decision.cluster());
            case ClusterView view -> Optional.of(view.cluster());
            case Request request -> Optional.of(request.cluster());
            case ClusterEvent event -> Optional.of(event.cluster());
            default -> Optional.empty();
        };
    }

    /// An untrusted key can have any length and content.
    private static String printableKey(byte[] key) {
        String text = new String(key, StandardCharsets.UTF_8).replaceAll("[^ -~]", "?");
        return text.length() <= 63 ? text : text.substring(0, 63) + "...";
    }

    /// Returns the partition that Kafka's default partitioner assigns to a key.
    public int partitionOf(byte[] key) {
        return (murmur2(key) & 0x7fffffff) % partitions;
    }

    /// Austin Appleby's MurmurHash2 with the seed that Kafka's default partitioner uses.
    private static int murmur2(byte[] data) {
        final int m = 0x5bd1e995;
        int h = 0x9747b28c ^ data.length;
        int blocks = data.length / 4;
        for (int i = 0; i < blocks; i++) {
            int k = littleEndian(data, i * 4, 4) * m;
            k = (k ^ (k >>> 24)) * m;
            h = (h * m) ^ k;
        }
        int rest = data.length % 4;
        if (rest > 0) {
            h = (h ^ littleEndian(data, blocks * 4, rest)) * m;
        }
        h = (h ^ (h >>> 13)) * m;
        return h ^ (h >>> 15);
    }

    private static int littleEndian(byte[] data, int from, int bytes) {
        int value = 0;
        for (int i = bytes - 1; i >= 0; i--) {
            value = (value << 8) | (data[from + i] & 0xff);
        }
        return value;
    }
}
