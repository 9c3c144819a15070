package io.pgbaton.notifier.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.kafka.StartOffsets;
import io.pgbaton.kafka.TopicInspector;
import io.pgbaton.notifier.dispatch.OffsetTracker;
import io.pgbaton.notifier.incident.EventPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.WakeupException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses start offsets and commits progress. All methods run on the consumer's polling thread.
///
/// A partition without a committed offset starts a few minutes in the past, so that old events are not notified.
/// That offset is committed immediately; otherwise events that arrive during the next downtime would be skipped.
/// Partitions that are added at runtime, and all partitions of a replaced topic, start at the beginning.
final class OffsetCommitter {

    private static final Logger LOG = LoggerFactory.getLogger(OffsetCommitter.class);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration ACCESS_CHECK_INTERVAL = Duration.ofSeconds(10);

    private static final int MAX_UNANSWERED_CHECKS = 3;

    private final OffsetTracker offsetTracker;
    private final EventLogTracker logs;
    private final Supplier<Instant> earliestEventTime;
    private final Map<TopicPartition, Long> committed = new HashMap<>();
    private final Set<TopicPartition> positioned = new HashSet<>();
    /// The number of partitions when consumption started.
    private int partitions;
    private int unansweredChecks;
    private long lastAccessCheck = System.nanoTime();
    private Optional<String> accessError = Optional.empty();

    /// Creates a committer that skips events before `earliestEventTime` on the first start.
    OffsetCommitter(OffsetTracker offsetTracker, EventLogTracker logs, Supplier<Instant> earliestEventTime) {
        this.logs = logs;
        this.offsetTracker = offsetTracker;
        this.earliestEventTime = earliestEventTime;
    }

    /// Seeks all newly assigned partitions to their start offsets. Call it again if it throws.
    void seekAssigned(Consumer<?, ?> consumer) {
        if (consumer.assignment().isEmpty()) {
            return;
        }
        TopicInspector.TopicLog topic = logs.describe();
        if (!logs.isCurrent(topic.id())) {
            forget(Set.copyOf(positioned));
            partitions = topic.partitions();
        }
        Set<TopicPartition> assigned = new HashSet<>(consumer.assignment());
        assigned.removeAll(positioned);
        Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>(consumer.committed(assigned, REQUEST_TIMEOUT));
        commits.values().removeIf(Objects::isNull);
        EventLog log = logs.open(topic.id(), commits);
        if (log.replacement()) {
            // The assignment may still list partitions of the old topic. The next rebalance removes them.
            assigned.removeIf(partition -> partition.partition() >= topic.partitions());
        }
        Map<TopicPartition, Long> offsets = new HashMap<>();
        commits.forEach((partition, commit) -> {
            if (assigned.contains(partition) && belongsTo(log, commit)) {
                offsets.put(partition, commit.offset());
            }
        });
        Set<TopicPartition> uncommitted = new HashSet<>(assigned);
        uncommitted.removeAll(offsets.keySet());
        offsets.putAll(
                log.replacement()
                        ? consumer.beginningOffsets(uncommitted, REQUEST_TIMEOUT)
                        : initialOffsets(consumer, uncommitted));
        offsets.forEach((partition, offset) -> {
            consumer.seek(partition, offset);
            offsetTracker.assign(partition.partition(), offset);
        });
        positioned.addAll(assigned);
        if (!uncommitted.isEmpty()) {
            commitSync(consumer);
        }
    }

    /// A consumer that has not noticed a replacement yet may commit offsets of the old log to the new one.
    private static boolean belongsTo(EventLog log, OffsetAndMetadata commit) {
        return EventLog.ofCommit(commit.metadata())
                .map(committedIn -> committedIn.topicId().equals(log.topicId()))
                .orElse(!log.replacement());
    }

    private Map<TopicPartition, Long> initialOffsets(Consumer<?, ?> consumer, Set<TopicPartition> uncommitted) {
        Set<TopicPartition> added = new HashSet<>(uncommitted);
        added.removeIf(partition -> partition.partition() < partitions);
        Set<TopicPartition> known = new HashSet<>(uncommitted);
        known.removeAll(added);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        if (!added.isEmpty()) {
            offsets.putAll(consumer.beginningOffsets(added, REQUEST_TIMEOUT));
        }
        if (!known.isEmpty()) {
            Instant from = earliestEventTime.get();
            LOG.info("No committed offsets; notifying events since {} in {} partitions", from, known.size());
            offsets.putAll(StartOffsets.since(consumer, known, from, REQUEST_TIMEOUT));
        }
        return offsets;
    }

    /// Commits and releases revoked partitions.
    void commitAndRelease(Consumer<?, ?> consumer, Collection<TopicPartition> revoked) {
        commitSync(consumer);
        forget(revoked);
    }

    /// Releases partitions without a commit.
    void forget(Collection<TopicPartition> revoked) {
        for (TopicPartition partition : revoked) {
            offsetTracker.revoke(partition.partition());
            committed.remove(partition);
            positioned.remove(partition);
        }
    }

    /// Commits asynchronously. A failed commit is repeated by the next one and can only cause duplicate reads.
    void commit(Consumer<?, ?> consumer) {
        Map<TopicPartition, OffsetAndMetadata> changed = changed();
        if (!changed.isEmpty()) {
            changed.forEach((partition, offset) -> committed.put(partition, offset.offset()));
            consumer.commitAsync(changed, (offsets, failure) -> {
                if (failure != null) {
                    offsets.keySet().forEach(committed::remove);
                }
            });
        }
    }

    private void commitSync(Consumer<?, ?> consumer) {
        Map<TopicPartition, OffsetAndMetadata> pending = changed();
        if (pending.isEmpty()) {
            return;
        }
        try {
            consumer.commitSync(pending, REQUEST_TIMEOUT);
            pending.forEach((partition, offset) -> committed.put(partition, offset.offset()));
        } catch (WakeupException e) {
            throw e;
        } catch (KafkaException e) {
            LOG.warn("Failed to commit offsets; some events will be read again: {}", KafkaErrors.describe(e));
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> changed() {
        Map<TopicPartition, OffsetAndMetadata> changed = new HashMap<>();
        offsetTracker.committableOffsets().forEach((partition, mark) -> {
            Long offset = EventPosition.kafkaOffsetOf(mark);
            TopicPartition at = new TopicPartition(Topic.EVENTS.topicName(), partition);
            if (!offset.equals(committed.get(at))) {
                changed.put(at, new OffsetAndMetadata(offset, logs.current().commitMetadata()));
            }
        });
        return changed;
    }

    /// Returns the error if Kafka denies access. It probes periodically, because the channel does not expose poll
    /// errors. An outage does not count as a denial.
    Optional<String> accessError(Consumer<?, ?> consumer) {
        if (System.nanoTime() - lastAccessCheck >= ACCESS_CHECK_INTERVAL.toNanos()) {
            lastAccessCheck = System.nanoTime();
            accessError = checkAccess(consumer);
        }
        return accessError;
    }

    /// Whether the group coordinator has not responded to several probes. No partition can then be assigned.
    boolean isCoordinatorLost() {
        return unansweredChecks >= MAX_UNANSWERED_CHECKS;
    }

    private Optional<String> checkAccess(Consumer<?, ?> consumer) {
        try {
            consumer.committed(consumer.assignment(), REQUEST_TIMEOUT);
            unansweredChecks = 0;
            return Optional.empty();
        } catch (RetriableException e) {
            unansweredChecks++;
            return Optional.empty();
        } catch (WakeupException e) {
            throw e;
        } catch (KafkaException e) {
            return Optional.of(KafkaErrors.describe(e));
        }
    }
}
