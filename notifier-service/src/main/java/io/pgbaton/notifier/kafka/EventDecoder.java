package io.pgbaton.notifier.kafka;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.json.Placement;
import io.pgbaton.notifier.delivery.ReceivedRecord;
import io.pgbaton.notifier.dispatch.DeliveryMetrics;
import io.pgbaton.notifier.incident.EventPosition;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decodes records of `pgbaton.events`.
final class EventDecoder {

    private static final Logger LOG = LoggerFactory.getLogger(EventDecoder.class);

    private EventDecoder() {}

    /// Decodes and counts a record from the log of this generation. The result has no event if the record is
    /// invalid.
    static ReceivedRecord receive(ConsumerRecord<byte[], byte[]> record, long generation, DeliveryMetrics counters) {
        EventPosition position = EventPosition.of(generation, record.partition(), record.offset());
        return switch (read(record)) {
            case JsonCodec.Known<ClusterEvent>(ClusterEvent event) -> {
                counters.event(event.knownKind().isPresent() ? "known" : "unknown-kind");
                yield new ReceivedRecord(position, Optional.of(event));
            }
            case JsonCodec.Unknown<ClusterEvent> _ -> skipped(counters, position, "unknown-kind");
            case JsonCodec.Malformed<ClusterEvent>(String reason) -> {
                logSkipped(record, "is not a valid event", reason);
                yield skipped(counters, position, "malformed");
            }
            case JsonCodec.Misplaced<ClusterEvent>(String reason) -> {
                logSkipped(record, "has a missing or mismatched key", reason);
                yield skipped(counters, position, "misplaced");
            }
        };
    }

    private static ReceivedRecord skipped(DeliveryMetrics counters, EventPosition position, String result) {
        counters.event(result);
        return new ReceivedRecord(position, Optional.empty());
    }

    private static void logSkipped(ConsumerRecord<byte[], byte[]> record, String problem, String reason) {
        LOG.warn(
                "Skipping the record at {}-{} offset {} because it {}: {}",
                record.topic(),
                record.partition(),
                record.offset(),
                problem,
                reason);
    }

    static JsonCodec.Read<ClusterEvent> read(ConsumerRecord<byte[], byte[]> record) {
        JsonCodec.Read<ClusterEvent> read = Placement.readAnywhere(record.key(), record.value(), ClusterEvent.class);
        if (!(read instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event))) {
            return read;
        }
        return isComplete(event)
                ? new JsonCodec.Known<>(event.datedBy(Instant.ofEpochMilli(record.timestamp())))
                : new JsonCodec.Malformed<>(
                        "id, at, cluster, subject, outcome or one of their required fields is missing");
    }

    /// Missing JSON fields are deserialized as null, even where the type does not allow it.
    private static boolean isComplete(ClusterEvent event) {
        return Stream.of(event.id(), event.at(), event.cluster(), event.subject(), event.outcome())
                        .allMatch(Objects::nonNull)
                && Stream.of(
                                event.subject().kind(),
                                event.subject().term(),
                                event.outcome().severity(),
                                event.outcome().details())
                        .allMatch(Objects::nonNull);
    }
}
