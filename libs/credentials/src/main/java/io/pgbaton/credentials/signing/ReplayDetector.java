package io.pgbaton.credentials.signing;

import io.pgbaton.contracts.Topic;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Detects replayed records (rule D3). A replayed claim of a failed primary must not block a failover, and a
/// replayed view must not become a consumer's first view.
///
/// A record is valid if Kafka appended it soon after it was signed and it has not been seen before. Both conditions
/// depend only on the topic's content, so all consumers reach the same result. Each consumer needs its own
/// detector, which resets when the consumer seeks backward. Not thread-safe.
public final class ReplayDetector {

    /// Longer than a producer retries, and no longer than a new partition owner rereads heartbeats (rule O1).
    public static final Duration MAX_DELAY = Duration.ofSeconds(15);
    /// Events can be queued for a minute while Kafka is unavailable. They are deduplicated by ID.
    private static final Duration MAX_EVENT_DELAY = Duration.ofMinutes(2);

    static final int WINDOW_SIZE = Long.SIZE;

    private final KafkaClock clock;
    private final Map<PartitionKey, PartitionState> partitions = new HashMap<>();

    public ReplayDetector(KafkaClock clock) {
        this.clock = clock;
    }

    /// A signature's producer ID, sequence number and Unix time in milliseconds by the broker's clock
    /// ([KafkaClock]).
    public record Stamp(long producerId, long number, long millis) {}

    private record PartitionKey(String topic, int partition) {}

    private record Sender(String name, long producerId) {}

    /// Returns why a record signed by `sender` is rejected. Otherwise marks it as seen and returns empty.
    public Optional<SignatureViolation.Reason> problem(SignedRecord record, String sender, Stamp stamp) {
        PartitionState seen = partitions.computeIfAbsent(
                new PartitionKey(record.topic(), record.partition()), _ -> new PartitionState());
        long appended = record.appended().toEpochMilli();
        seen.advance(record.offset(), appended, () -> clock.millis(record.topic(), record.partition()));
        boolean stale = !isInTime(record.topic(), stamp.millis(), appended)
                || (record.topic().equals(Topic.DECISIONS.topicName()) && seen.predatesReadStart(stamp, appended));
        if (stale) {
            return Optional.of(SignatureViolation.Reason.OUTDATED);
        }
        return seen.isNew(new Sender(sender, stamp.producerId()), stamp.number(), appended)
                ? Optional.empty()
                : Optional.of(SignatureViolation.Reason.REPLAYED);
    }

    void markSkippedAsSeen(String topic, int partition) {
        PartitionState state = partitions.get(new PartitionKey(topic, partition));
        if (state != null) {
            state.senders.values().forEach(window -> window.seen = ~0L);
        }
    }

    /// Whether Kafka appended a record soon enough after it was signed. Both times are Unix milliseconds.
    public static boolean isInTime(String topic, long signed, long appended) {
        return Math.abs(appended - signed) <= maxDelay(topic).toMillis();
    }

    private static Duration maxDelay(String topic) {
        return topic.equals(Topic.EVENTS.topicName()) || topic.equals(Topic.DEAD_LETTERS.topicName())
                ? MAX_EVENT_DELAY
                : MAX_DELAY;
    }

    /// The records seen in one partition.
    private static final class PartitionState {

        private static final long NEVER = -1;
        private static final long RETENTION_MILLIS = 2 * MAX_EVENT_DELAY.toMillis();

        private final Map<Sender, SequenceWindow> senders = new HashMap<>();
        private long offset = NEVER;
        private long readStart = NEVER;
        private long lastCleanup;

        /// Tracks the read position. No read start is kept if the consumer starts at offset 0 or at the live
        /// end.
        void advance(long next, long appended, LongSupplier now) {
            if (next <= offset || offset == NEVER) {
                senders.clear();
                readStart = next == 0 || now.getAsLong() - appended <= MAX_DELAY.toMillis() ? NEVER : appended;
            }
            offset = next;
            if (Math.abs(appended - lastCleanup) > RETENTION_MILLIS) {
                lastCleanup = appended;
                senders.values().removeIf(window -> Math.abs(appended - window.lastAppended) > RETENTION_MILLIS);
            }
        }

        /// The decision log is read from the middle, so a record signed before the read start may be a
        /// duplicate. It is safe to reject, because current views and commands are written again (rule O5).
        boolean predatesReadStart(Stamp stamp, long appended) {
            return readStart != NEVER
                    && stamp.millis() < readStart
                    && appended >= readStart
                    && appended - readStart <= MAX_DELAY.toMillis();
        }

        boolean isNew(Sender sender, long number, long appended) {
            SequenceWindow window = senders.computeIfAbsent(sender, _ -> new SequenceWindow());
            window.lastAppended = appended;
            return window.isNew(number);
        }
    }

    /// A sliding window over one producer's sequence numbers, which threads can reorder between signing and
    /// sending.
    private static final class SequenceWindow {

        private long highest;
        /// A bitmap whose lowest bit represents [#highest].
        private long seen;
        private long lastAppended;

        boolean isNew(long number) {
            long ahead = number - highest;
            if (ahead > 0) {
                seen = ahead < WINDOW_SIZE ? seen << ahead | 1 : 1;
                highest = number;
                return true;
            }
            long bit = ahead > -WINDOW_SIZE ? 1L << -ahead : 0;
            boolean isNew = bit != 0 && (seen & bit) == 0;
            seen |= bit;
            return isNew;
        }
    }
}
