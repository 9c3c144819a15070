package io.pgbaton.messaging;

import io.pgbaton.kafka.StartOffsets;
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

    Duration OFFSET_TIMEOUT = Duration.ofSeconds(5);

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
    default Map<TopicPartition, Long> startOffsets(
            Consumer<?, ?> consumer, Collection<TopicPartition> partitions, Instant now) {
        return switch (this) {
            case Beginning() -> partitions.stream().collect(Collectors.toMap(partition -> partition, _ -> 0L));
            case Ago(Duration time) -> StartOffsets.since(consumer, partitions, now.minus(time), OFFSET_TIMEOUT);
            case Last(long records) -> {
                Map<TopicPartition, Long> startOffsets =
                        new HashMap<>(consumer.beginningOffsets(partitions, OFFSET_TIMEOUT));
                consumer.endOffsets(partitions, OFFSET_TIMEOUT)
                        .forEach((partition, end) -> startOffsets.merge(partition, end - records, Math::max));
                yield startOffsets;
            }
        };
    }
}
