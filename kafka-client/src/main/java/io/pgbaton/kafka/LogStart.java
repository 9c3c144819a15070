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
public final class LogStart {

    /// Every current view was written within this period (rule O5).
    private static final Duration DECISIONS_BACK = Duration.ofDays(2);
    /// A partition with at most this many records is read from the beginning.
    private static final long SHORT = 100_000;

    private LogStart() {}

    /// Returns the start offsets for the decision log: the beginning of a short partition, and the last two days of
    /// a long one. `ends` are the end offsets.
    public static Map<TopicPartition, Long> ofDecisions(
            Consumer<?, ?> consumer, Map<TopicPartition, Long> ends, Instant now, Duration patience) {
        Map<TopicPartition, Long> starts = new HashMap<>(consumer.beginningOffsets(ends.keySet(), patience));
        Map<TopicPartition, Long> lengthy = new HashMap<>();
        ends.forEach((log, end) -> {
            if (end - starts.getOrDefault(log, 0L) > SHORT) {
                lengthy.put(log, now.minus(DECISIONS_BACK).toEpochMilli());
            }
        });
        firstOf(consumer, lengthy, patience).forEach((log, first) -> starts.put(log, first.offset()));
        return starts;
    }

    /// Returns the offset of the first record written at or after `since`, or the end offset if there is none.
    public static Map<TopicPartition, Long> since(
            Consumer<?, ?> consumer, Collection<TopicPartition> logs, Instant since, Duration patience) {
        // fetch the end offsets first, so that records written between the two requests are not skipped
        return since(consumer, consumer.endOffsets(logs, patience), since, patience);
    }

    /// As above, for partitions whose end offsets the caller has just fetched.
    public static Map<TopicPartition, Long> since(
            Consumer<?, ?> consumer, Map<TopicPartition, Long> ends, Instant since, Duration patience) {
        Map<TopicPartition, Long> times = new HashMap<>();
        ends.keySet().forEach(log -> times.put(log, since.toEpochMilli()));
        Map<TopicPartition, Long> starts = new HashMap<>(ends);
        firstOf(consumer, times, patience).forEach((log, first) -> starts.put(log, first.offset()));
        return starts;
    }

    private static Map<TopicPartition, OffsetAndTimestamp> firstOf(
            Consumer<?, ?> consumer, Map<TopicPartition, Long> times, Duration patience) {
        Map<TopicPartition, OffsetAndTimestamp> found = new HashMap<>();
        if (!times.isEmpty()) {
            consumer.offsetsForTimes(times, patience).forEach((log, first) -> {
                if (first != null) {
                    found.put(log, first);
                }
            });
        }
        return found;
    }
}
