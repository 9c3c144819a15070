package io.pgbaton.kafka;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;

/// Finds the offsets at which consumers start reading. Each Kafka request throws a `TimeoutException` after
/// `timeout`.
public final class StartOffsets {

    /// Every current view was written within this period (rule O5).
    private static final Duration DECISION_LOOKBACK = Duration.ofDays(2);

    private StartOffsets() {}

    /// Returns the start offsets for the decision log: the beginning of a partition with at most `fullReadLimit`
    /// records, and the last two days of a longer one. `ends` are the end offsets.
    public static Map<TopicPartition, Long> ofDecisions(
            Consumer<?, ?> consumer,
            Map<TopicPartition, Long> ends,
            long fullReadLimit,
            Instant now,
            Duration timeout) {
        Map<TopicPartition, Long> starts = new HashMap<>(consumer.beginningOffsets(ends.keySet(), timeout));
        Map<TopicPartition, Long> longPartitions = new HashMap<>();
        ends.forEach((partition, end) -> {
            if (end - starts.getOrDefault(partition, 0L) > fullReadLimit) {
                longPartitions.put(partition, now.minus(DECISION_LOOKBACK).toEpochMilli());
            }
        });
        offsetsForTimes(consumer, longPartitions, timeout)
                .forEach((partition, first) -> starts.put(partition, first.offset()));
        return starts;
    }

    /// Returns the offset of the first record written at or after `since`, or the end offset if there is none.
    public static Map<TopicPartition, Long> since(
            Consumer<?, ?> consumer, Collection<TopicPartition> partitions, Instant since, Duration timeout) {
        // fetch the end offsets first, so that records written between the two requests are not skipped
        return since(consumer, consumer.endOffsets(partitions, timeout), since, timeout);
    }

    /// As above, for partitions whose end offsets the caller has just fetched.
    public static Map<TopicPartition, Long> since(
            Consumer<?, ?> consumer, Map<TopicPartition, Long> ends, Instant since, Duration timeout) {
        Map<TopicPartition, Long> times = new HashMap<>();
        ends.keySet().forEach(partition -> times.put(partition, since.toEpochMilli()));
        Map<TopicPartition, Long> starts = new HashMap<>(ends);
        offsetsForTimes(consumer, times, timeout).forEach((partition, first) -> starts.put(partition, first.offset()));
        return starts;
    }

    private static Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
            Consumer<?, ?> consumer, Map<TopicPartition, Long> times, Duration timeout) {
        Map<TopicPartition, OffsetAndTimestamp> found = new HashMap<>();
        if (!times.isEmpty()) {
            consumer.offsetsForTimes(times, timeout).forEach((partition, first) -> {
                if (first != null) {
                    found.put(partition, first);
                }
            });
        }
        return found;
    }
}
