package io.pgbaton.notifier.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.TopicInspector;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects when the events topic is deleted and recreated. It recognizes earlier topics from its in-memory state, from
/// committed offsets and, if available, from the history database.
final class EventLogTracker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EventLogTracker.class);
    private static final String TOPIC = Topic.EVENTS.topicName();

    /// Short, because each batch of events waits for the check.
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration DATABASE_STARTUP_WAIT = Duration.ofSeconds(10);
    private static final Duration DATABASE_POLL_INTERVAL = Duration.ofMillis(50);

    private final TopicInspector topics;
    private final EventLogTable table;
    private final Clock clock;
    private final AtomicReference<@Nullable EventLog> current = new AtomicReference<>();

    /// The log that a check found replaced.
    private volatile String replacedId = "";

    EventLogTracker(TopicInspector topics, EventLogTable table, Clock clock) {
        this.topics = topics;
        this.table = table;
        this.clock = clock;
    }

    /// The log that the assigned partitions were positioned in.
    EventLog current() {
        return Objects.requireNonNull(current.get(), "no partition has been assigned");
    }

    TopicInspector.TopicLog describe() {
        return topics.describe(TOPIC);
    }

    boolean isCurrent(String topicId) {
        EventLog log = current.get();
        return log != null && log.topicId().equals(topicId);
    }

    /// Whether the last check found another topic ID. The consumer's positions are then invalid.
    boolean isReplaced() {
        return isCurrent(replacedId);
    }

    /// Checks the topic ID. Returns true if the current log is known to be gone; an unavailable Kafka proves
    /// nothing.
    boolean checkGone() {
        EventLog log = current.get();
        if (log == null) {
            return false;
        }
        try {
            boolean replaced = !topics.describe(TOPIC, CHECK_TIMEOUT).id().equals(log.topicId());
            replacedId = replaced ? log.topicId() : "";
            return replaced;
        } catch (UnknownTopicOrPartitionException _) {
            return true;
        } catch (KafkaException _) {
            return isReplaced();
        }
    }

    /// Makes the log with this ID the current one. `commits` are the group's offsets in the assigned partitions.
    EventLog open(String topicId, Map<TopicPartition, OffsetAndMetadata> commits) {
        EventLog previous = current.get();
        Optional<List<EventLog>> stored = table.all();
        List<EventLog> known = new ArrayList<>(stored.orElse(List.of()));
        commits.values().forEach(commit -> EventLog.ofCommit(commit.metadata()).ifPresent(known::add));
        if (previous != null) {
            known.add(previous);
        }
        List<EventLog> same =
                known.stream().filter(log -> log.topicId().equals(topicId)).toList();
        EventLog log;
        if (known.isEmpty()) {
            log = withoutKnownLogs(topicId, commits);
        } else if (same.isEmpty() || highest(same) < highest(known)) {
            // also after a move back to an earlier Kafka cluster, whose new events must sort last
            log = new EventLog(topicId, EventLog.generationAfter(highest(known), clock.instant()), true);
        } else {
            log = new EventLog(topicId, highest(same), same.stream().anyMatch(EventLog::replacement));
        }
        if (previous == null
                ? same.isEmpty() && log.replacement()
                : !previous.topicId().equals(topicId)) {
            LOG.warn(
                    "Topic {} is a new log (topic ID {}): Kafka lost its data, the topic was recreated, or this is"
                            + " another Kafka cluster. Notifications resume from the beginning of the new log.",
                    TOPIC,
                    topicId);
        }
        EventLog saved = table.save(log).orElse(log);
        current.set(saved);
        replacedId = "";
        return saved;
    }

    private static long highest(List<EventLog> logs) {
        return logs.stream().mapToLong(EventLog::generation).max().orElse(0);
    }

    /// At the first start, and after an upgrade from a version that recorded offsets but no topic ID.
    private EventLog withoutKnownLogs(String topicId, Map<TopicPartition, OffsetAndMetadata> commits) {
        long next = EventLog.generationAfter(0, clock.instant());
        Optional<Map<Integer, Long>> recorded = table.offsetsWithoutTopicId();
        Map<Integer, Long> offsets = new HashMap<>(recorded.orElse(Map.of()));
        commits.forEach((partition, commit) -> offsets.merge(partition.partition(), commit.offset(), Math::max));
        if (!topics.reaches(TOPIC, offsets)) {
            return new EventLog(topicId, next, true);
        }
        boolean continues = !commits.isEmpty() || recorded.filter(Map::isEmpty).isPresent();
        return new EventLog(topicId, continues ? 0 : next, false);
    }

    /// Records a log that was opened while the database was unavailable, and adopts the generation that another
    /// notifier chose for it meanwhile.
    void synchronize() {
        EventLog log = current.get();
        if (log != null && !table.all().orElse(List.of(log)).contains(log)) {
            table.save(log).ifPresent(saved -> current.compareAndSet(log, saved));
        }
    }

    /// Those of these events that were notified from an earlier log. Producers resend events that Kafka had not
    /// acknowledged, and a mirrored topic repeats all of them.
    Set<String> notifiedBefore(Collection<String> eventIds) {
        EventLog log = current();
        return log.replacement() && !eventIds.isEmpty() ? table.deliveredBefore(log, eventIds) : Set.of();
    }

    /// Gives the database a moment to connect at startup. After Kafka lost its data, only the database knows the
    /// earlier log.
    void awaitDatabase() {
        long deadline = System.nanoTime() + DATABASE_STARTUP_WAIT.toNanos();
        while (table.isConnecting() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(DATABASE_POLL_INTERVAL.toNanos());
        }
    }

    @Override
    public void close() {
        topics.close();
    }
}
