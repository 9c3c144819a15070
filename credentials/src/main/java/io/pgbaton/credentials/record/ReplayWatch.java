package io.pgbaton.credentials.record;

import io.pgbaton.contracts.Topic;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Detects replayed records (rule D3). A replayed claim of a failed primary must not block a failover, and a
/// replayed view must not become a consumer's first view.
///
/// A record is valid if Kafka appended it soon after it was signed and it has not been seen before. Both conditions
/// depend only on the topic's content, so all consumers reach the same result. Each consumer needs its own
/// detector, which resets when the consumer seeks backward. Not thread-safe.
public final class ReplayWatch {

    /// Longer than a producer retries, and no longer than a new partition owner rereads heartbeats (rule O1).
    public static final Duration IN_TIME = Duration.ofSeconds(15);
    /// Events can be queued for a minute while Kafka is unavailable. They are deduplicated by ID.
    private static final Duration EVENT_IN_TIME = Duration.ofMinutes(2);

    private static final int REMEMBERED = Long.SIZE;

    private final BusClock clock;
    private final Map<Log, Heard> logs = new HashMap<>();

    public ReplayWatch(BusClock clock) {
        this.clock = clock;
    }

    /// A signature's producer ID, sequence number and Unix time in milliseconds by the broker's clock ([BusClock]).
    public record Stamp(long run, long number, long millis) {}

    private record Log(String topic, int partition) {}

    private record Speaker(String name, long run) {}

    /// Returns why a record signed by `sender` is rejected. Otherwise marks it as seen and returns empty.
    public Optional<RefusedRecord.Reason> problem(SignedRecord record, String speaker, Stamp stamp) {
        Heard heard = logs.computeIfAbsent(new Log(record.topic(), record.partition()), _ -> new Heard());
        long taken = record.appended().toEpochMilli();
        heard.at(record.offset(), taken, clock.millis(record.topic(), record.partition()));
        boolean stale = !isInTime(record.topic(), stamp.millis(), taken)
                || (record.topic().equals(Topic.DECISIONS.topicName()) && heard.isFromBefore(stamp, taken));
        if (stale) {
            return Optional.of(RefusedRecord.Reason.OUTDATED);
        }
        return heard.isNew(new Speaker(speaker, stamp.run()), stamp.number(), taken)
                ? Optional.empty()
                : Optional.of(RefusedRecord.Reason.REPLAYED);
    }

    /// Whether Kafka appended a record soon enough after it was signed. Both times are Unix milliseconds.
    public static boolean isInTime(String topic, long signed, long taken) {
        return Math.abs(taken - signed) <= patience(topic).toMillis();
    }

    private static Duration patience(String topic) {
        return topic.equals(Topic.EVENTS.topicName()) || topic.equals(Topic.DEAD_LETTERS.topicName())
                ? EVENT_IN_TIME
                : IN_TIME;
    }

    /// The records seen in one partition.
    private static final class Heard {

        private static final long NEVER = -1;
        private static final long KEPT = 2 * EVENT_IN_TIME.toMillis();

        private final Map<Speaker, Numbers> speakers = new HashMap<>();
        private long offset = NEVER;
        private long began = NEVER;
        private long swept;

        /// Tracks the read position. No read start is kept if the consumer starts at offset 0 or at the live end.
        void at(long next, long taken, long now) {
            if (next <= offset || offset == NEVER) {
                speakers.clear();
                began = next == 0 || now - taken <= IN_TIME.toMillis() ? NEVER : taken;
            }
            offset = next;
            if (Math.abs(taken - swept) > KEPT) {
                swept = taken;
                speakers.values().removeIf(numbers -> Math.abs(taken - numbers.last) > KEPT);
            }
        }

        /// The decision log is read from the middle, so a record signed before the read start may be a duplicate.
        /// It is safe to reject, because current views and commands are written again (rule O5).
        boolean isFromBefore(Stamp stamp, long taken) {
            return began != NEVER && stamp.millis() < began && taken >= began && taken - began <= IN_TIME.toMillis();
        }

        boolean isNew(Speaker speaker, long number, long taken) {
            Numbers numbers = speakers.computeIfAbsent(speaker, _ -> new Numbers());
            numbers.last = taken;
            return numbers.isNew(number);
        }
    }

    /// A sliding window over one producer's sequence numbers, which threads can reorder between signing and
    /// sending.
    private static final class Numbers {

        private long highest;
        /// A bitmap whose lowest bit represents [#highest].
        private long heard;
        private long last;

        boolean isNew(long number) {
            long ahead = number - highest;
            if (ahead > 0) {
                heard = ahead < REMEMBERED ? heard << ahead | 1 : 1;
                highest = number;
                return true;
            }
            long bit = ahead > -REMEMBERED ? 1L << -ahead : 0;
            boolean isNew = bit != 0 && (heard & bit) == 0;
            heard |= bit;
            return isNew;
        }
    }
}
