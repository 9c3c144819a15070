package io.pgbaton.messaging;

import io.pgbaton.kafka.LogStart;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/// The start position of a channel without a consumer group, from its `from` attribute: `beginning`, a duration
/// such as `PT15S` for the last 15 seconds, or `last 500` for the last 500 records of each partition.
sealed interface ReadFrom {

    Duration PATIENCE = Duration.ofSeconds(5);

    record Beginning() implements ReadFrom {}

    record Ago(Duration time) implements ReadFrom {}

    record Last(long records) implements ReadFrom {}

    static ReadFrom parse(String text) {
        if (text.equals("beginning")) {
            return new Beginning();
        }
        return text.startsWith("last ")
                ? new Last(Long.parseLong(text.substring("last ".length())))
                : new Ago(Duration.parse(text));
    }

    /// Queries Kafka for the start offsets. Offset 0 means the oldest available record.
    default Map<TopicPartition, Long> places(Consumer<?, ?> consumer, Collection<TopicPartition> logs, Instant now) {
        return switch (this) {
            case Beginning() -> logs.stream().collect(Collectors.toMap(log -> log, _ -> 0L));
            case Ago(Duration time) -> LogStart.since(consumer, logs, now.minus(time), PATIENCE);
            case Last(long records) -> {
                Map<TopicPartition, Long> places = new HashMap<>(consumer.beginningOffsets(logs, PATIENCE));
                consumer.endOffsets(logs, PATIENCE).forEach((log, end) -> places.merge(log, end - records, Math::max));
                yield places;
            }
        };
    }
}
