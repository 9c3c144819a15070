package io.pgbaton.failover.instance;

import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.signing.ReplayDetector;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.kafka.HeartbeatOffsets;
import io.pgbaton.failover.kafka.LogReader;
import io.pgbaton.failover.kafka.OffsetLookup;
import io.pgbaton.failover.kafka.TransactionalJournal;
import io.pgbaton.failover.run.Meters;
import io.pgbaton.topics.TopicSurvey;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks the partitions that this instance owns and runs their takeover (rule O1). A takeover fences the previous
/// owner, reads its decisions to the end, and then reads heartbeats up to an end offset fetched after that.
final class OwnedPartitions {

    private static final Logger LOG = LoggerFactory.getLogger(OwnedPartitions.class);
    /// Covers the node descriptions, which agents send every ten seconds. It also covers all recently signed
    /// records, so that a replay of one is detected (rule D3).
    private static final Duration HEARTBEAT_LOOKBACK = ReplayDetector.MAX_DELAY.plusSeconds(5);
    /// Gives the consumer group time to settle the ownership after another instance has fenced this one.
    private static final Duration DELAY_AFTER_FENCE = Duration.ofMillis(250);

    private final LogReader reader;
    private final TransactionalJournal journal;
    private final Meters meters;
    private final HeartbeatOffsets sampled;
    private final TakeoverOrder order;
    private final Map<Integer, OwnedPartition> owned = new TreeMap<>();
    private final Map<Integer, MonotonicTime> fencedAt = new HashMap<>();
    /// The offset lookup that a partition is waiting for. It is discarded when the ownership ends.
    private final Map<Integer, CompletableFuture<OffsetLookup.Offsets>> lookups = new HashMap<>();

    private final Map<Integer, ReadLag> lags = new HashMap<>();
    private long count;

    OwnedPartitions(
            LogReader reader,
            TransactionalJournal journal,
            Meters meters,
            HeartbeatOffsets sampled,
            TakeoverOrder order) {
        this.order = order;
        this.sampled = sampled;
        this.reader = reader;
        this.journal = journal;
        this.meters = meters;
    }

    /// Immediately releases the partitions that are in `revoked` or not in `assigned`.
    void end(Set<Integer> revoked, Set<Integer> assigned) {
        Set<Integer> gone = new TreeSet<>(owned.keySet());
        gone.removeIf(partition -> !revoked.contains(partition) && assigned.contains(partition));
        gone.forEach(this::end);
        if (!gone.isEmpty()) {
            LOG.info("Released partitions {}; owned partitions: {}", gone, live());
        }
    }

    private void end(int partition) {
        owned.remove(partition);
        lags.remove(partition);
        lookups.remove(partition);
        journal.release(partition);
        reader.drop(LogReader.heartbeatsOf(partition));
    }

    /// Starts the takeover of newly assigned partitions and advances every takeover in progress.
    void advance(Set<Integer> assigned, MonotonicTime now) {
        endFenced(now);
        order.retain(assigned);
        List<Integer> waiting = assigned.stream()
                .filter(partition -> !owned.containsKey(partition) && mayBegin(partition, now))
                .filter(partition -> !journal.isRecovering() || !order.mayDefer(partition, now))
                .toList();
        for (int partition : order.next(waiting, owned, now)) {
            owned.put(partition, OwnedPartition.begin(++count, now));
            journal.open(partition, order.isOccupied(partition));
        }
        fence();
        startReadingHeartbeats(now);
        goLive(now);
        live().forEach(partition -> measureLag(partition, now));
    }

    private void measureLag(int partition, MonotonicTime now) {
        TopicPartition heartbeats = LogReader.heartbeatsOf(partition);
        long position = reader.positionOf(heartbeats);
        if (position >= 0) {
            lags.computeIfAbsent(partition, _ -> new ReadLag())
                    .update(position, position + reader.unreadOf(heartbeats), now);
        }
    }

    Duration lag(int partition) {
        ReadLag lag = lags.get(partition);
        return lag == null ? Duration.ZERO : lag.get();
    }

    Duration maxLag() {
        return lags.values().stream().map(ReadLag::get).max(Duration::compareTo).orElse(Duration.ZERO);
    }

    private void endFenced(MonotonicTime now) {
        for (int partition : Set.copyOf(owned.keySet())) {
            if (journal.isFenced(partition)) {
                end(partition);
                fencedAt.put(partition, now);
            }
        }
    }

    private boolean mayBegin(int partition, MonotonicTime now) {
        MonotonicTime fenced = fencedAt.get(partition);
        if (fenced != null && now.since(fenced).compareTo(DELAY_AFTER_FENCE) < 0) {
            return false;
        }
        fencedAt.remove(partition);
        return true;
    }

    private void fence() {
        List<Integer> fenced =
                in(OwnedPartition.Step.FENCING).stream().filter(journal::isOpen).toList();
        request(
                fenced,
                batch -> reader.offsets()
                        .ends(batch.stream()
                                .flatMap(partition -> reader.historyOf(partition).stream())
                                .toList()));
        for (int partition : fenced) {
            result(partition).ifPresent(offsets -> {
                Map<TopicPartition, Long> own = new HashMap<>(offsets.ends());
                own.keySet().removeIf(log -> log.partition() != partition);
                owned.computeIfPresent(partition, (_, ownedPartition) -> ownedPartition.fenced(own));
            });
        }
    }

    private void startReadingHeartbeats(MonotonicTime now) {
        List<Integer> ready = in(OwnedPartition.Step.HISTORY).stream()
                .filter(partition -> reader.hasReadHistory() && isRead(partition))
                .toList();
        request(
                ready,
                batch -> reader.offsets()
                        .since(
                                batch.stream().map(LogReader::heartbeatsOf).toList(),
                                Instant.now().minus(HEARTBEAT_LOOKBACK)));
        for (int partition : ready) {
            result(partition).ifPresent(offsets -> {
                TopicPartition heartbeats = LogReader.heartbeatsOf(partition);
                long end = Objects.requireNonNull(offsets.ends().get(heartbeats));
                long start = offsets.starts().getOrDefault(heartbeats, end);
                Predicate<HeartbeatOffsets.Sample> inRange = one -> one.offset() >= start && one.offset() <= end;
                Optional<HeartbeatOffsets.Sample> sample =
                        sampled.oldest(partition, now).filter(inRange);
                Optional<HeartbeatOffsets.Sample> beforeStall =
                        sampled.beforeStall(partition, now).filter(inRange);
                // no heartbeat after a sample may be skipped
                reader.takeOver(
                        heartbeats,
                        start,
                        Stream.concat(sample.stream(), beforeStall.stream())
                                .mapToLong(HeartbeatOffsets.Sample::offset)
                                .min()
                                .orElse(end));
                owned.computeIfPresent(
                        partition,
                        (_, ownedPartition) -> ownedPartition.listening(heartbeats, end, sample, beforeStall));
            });
        }
    }

    /// The end offset of a live partition's decision log. The first call starts the lookup; a later one returns it.
    OptionalLong decisionsEnd(int partition) {
        if (!live().contains(partition)) {
            return OptionalLong.empty();
        }
        TopicPartition decisions = new TopicPartition(Topic.DECISIONS.topicName(), partition);
        request(List.of(partition), _ -> reader.offsets().ends(List.of(decisions)));
        return result(partition)
                .map(offsets -> offsets.ends().get(decisions))
                .map(OptionalLong::of)
                .orElse(OptionalLong.empty());
    }

    /// Starts one lookup for those of `partitions` that have none in progress.
    private void request(
            List<Integer> partitions, Function<List<Integer>, CompletableFuture<OffsetLookup.Offsets>> lookup) {
        List<Integer> batch = partitions.stream()
                .filter(partition -> !lookups.containsKey(partition))
                .toList();
        if (!batch.isEmpty()) {
            CompletableFuture<OffsetLookup.Offsets> started = lookup.apply(batch);
            for (int partition : batch) {
                lookups.put(partition, started);
            }
        }
    }

    /// Consumes a finished lookup. After a failure, the next turn starts another.
    private Optional<OffsetLookup.Offsets> result(int partition) {
        CompletableFuture<OffsetLookup.Offsets> lookup = lookups.get(partition);
        if (lookup == null || !lookup.isDone()) {
            return Optional.empty();
        }
        lookups.remove(partition);
        return lookup.isCompletedExceptionally() ? Optional.empty() : Optional.of(lookup.resultNow());
    }

    private void goLive(MonotonicTime now) {
        List<Integer> ready =
                in(OwnedPartition.Step.HEARTBEATS).stream().filter(this::isRead).toList();
        for (int partition : ready) {
            owned.computeIfPresent(partition, (_, ownedPartition) -> {
                meters.tookOver(now.since(ownedPartition.started()));
                return ownedPartition.live();
            });
        }
        if (!ready.isEmpty()) {
            LOG.info("Took over partitions {}; owned partitions: {}", ready, live());
        }
    }

    private boolean isRead(int partition) {
        return of(partition)
                .filter(ownedPartition -> reader.isAt(ownedPartition.ends()))
                .isPresent();
    }

    private List<Integer> in(OwnedPartition.Step step) {
        return owned.entrySet().stream()
                .filter(each -> each.getValue().isAt(step))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Restarts the takeover of partitions whose records were lost. This applies if the loss affects decisions or
    /// heartbeats, or if the takeover is still in progress.
    void restart(Set<TopicPartition> logs) {
        for (TopicPartition log : logs) {
            boolean needed = TopicSurvey.REQUIRED.stream()
                    .anyMatch(topic -> topic.topicName().equals(log.topic()));
            if (needed || !live().contains(log.partition())) {
                end(log.partition());
            }
        }
    }

    Optional<OwnedPartition> of(int partition) {
        return Optional.ofNullable(owned.get(partition));
    }

    List<Integer> live() {
        return in(OwnedPartition.Step.LIVE);
    }

    List<Integer> all() {
        return List.copyOf(owned.keySet());
    }
}
