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
final class Decoder<T> {

    private final Class<T> type;
    private final Consumer<String> complaints;
    private final Counter known;
    private final Counter unknown;
    private final Counter malformed;
    private final Counter misplaced;

    Decoder(Topic topic, String reader, Class<T> type, MeterRegistry metrics, Consumer<String> complaints) {
        this.type = type;
        this.complaints = complaints;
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
    static Instant stamped(ConsumerRecord<byte[], byte[]> entry) {
        return Instant.ofEpochMilli(entry.timestamp());
    }

    void read(ConsumerRecord<byte[], byte[]> entry, Consumer<T> use) {
        Optional<T> _ = make(entry, value -> {
            use.accept(value);
            return Optional.empty();
        });
    }

    /// Decodes a record and applies the handler. If the handler throws, the record is counted as malformed so that
    /// it does not block later records.
    <R> Optional<R> make(ConsumerRecord<byte[], byte[]> entry, Function<T, Optional<R>> use) {
        try {
            return read(entry).flatMap(use);
        } catch (RuntimeException e) {
            malformed.increment();
            complain("malformed", entry, e.toString());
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
            case JsonCodec.Malformed<T>(String why) -> {
                malformed.increment();
                complain("malformed", entry, why);
                yield Optional.empty();
            }
            case JsonCodec.Misplaced<T>(String why) -> {
                misplaced.increment();
                complain("misplaced", entry, why);
                yield Optional.empty();
            }
        };
    }

    private void complain(String kind, ConsumerRecord<byte[], byte[]> entry, String why) {
        complaints.accept("Skipped a %s record at %s/%d offset %d: %s"
                .formatted(kind, entry.topic(), entry.partition(), entry.offset(), why));
    }
}
