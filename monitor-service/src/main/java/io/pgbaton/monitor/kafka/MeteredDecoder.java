package io.pgbaton.monitor.kafka;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.json.Placement;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Decodes Kafka records of one type. Unknown, malformed and misplaced records (rule D1) are counted and skipped;
/// they never cause an exception.
final class MeteredDecoder<T> {

    private final Class<T> type;
    private final Consumer<String> warnings;
    private final Counter known;
    private final Counter unknown;
    private final Counter malformed;
    private final Counter misplaced;

    MeteredDecoder(Topic topic, String reader, Class<T> type, MeterRegistry metrics, Consumer<String> warnings) {
        this.type = type;
        this.warnings = warnings;
        this.known = counter(metrics, topic, reader, "known");
        this.unknown = counter(metrics, topic, reader, "unknown");
        this.malformed = counter(metrics, topic, reader, "malformed");
        this.misplaced = counter(metrics, topic, reader, "misplaced");
    }

    private static Counter counter(MeterRegistry metrics, Topic topic, String reader, String result) {
        return Counter.builder("pgbaton.records")
                .description("Records read from Kafka")
                .tag("topic", topic.topicName())
                .tag("reader", reader + topic.name().toLowerCase(Locale.ROOT))
                .tag("result", result)
                .register(metrics);
    }

    /// Returns the broker's timestamp, which is stable when the record is read again.
    static Instant timestamp(ConsumerRecord<byte[], byte[]> entry) {
        return Instant.ofEpochMilli(entry.timestamp());
    }

    void read(ConsumerRecord<byte[], byte[]> entry, Consumer<T> handler) {
        Optional<T> _ = map(entry, value -> {
            handler.accept(value);
            return Optional.empty();
        });
    }

    /// Decodes a record and applies the handler. If the handler throws, the record is counted as malformed so that
    /// it does not block later records.
    <R> Optional<R> map(ConsumerRecord<byte[], byte[]> entry, Function<T, Optional<R>> handler) {
        try {
            return read(entry).flatMap(handler);
        } catch (RuntimeException e) {
            malformed.increment();
            warn("malformed", entry, e.toString());
            return Optional.empty();
        }
    }

    private Optional<T> read(ConsumerRecord<byte[], byte[]> entry) {
        return switch (Placement.readAnywhere(entry.key(), entry.value(), type)) {
            case JsonCodec.Known<T>(T value) -> {
                known.increment();
                yield Optional.of(value);
            }
            case JsonCodec.Unknown<T> _ -> {
                unknown.increment();
                yield Optional.empty();
            }
            case JsonCodec.Malformed<T>(String reason) -> {
                malformed.increment();
                warn("malformed", entry, reason);
                yield Optional.empty();
            }
            case JsonCodec.Misplaced<T>(String reason) -> {
                misplaced.increment();
                warn("misplaced", entry, reason);
                yield Optional.empty();
            }
        };
    }

    private void warn(String kind, ConsumerRecord<byte[], byte[]> entry, String reason) {
        warnings.accept("Skipped a %s record at %s/%d offset %d: %s"
                .formatted(kind, entry.topic(), entry.partition(), entry.offset(), reason));
    }
}
