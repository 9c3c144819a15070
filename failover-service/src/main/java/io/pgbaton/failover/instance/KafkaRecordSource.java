package io.pgbaton.failover.instance;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.Placement;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.kafka.HeartbeatOffsets;
import io.pgbaton.failover.kafka.KafkaBackoff;
import io.pgbaton.failover.kafka.KafkaSettings;
import io.pgbaton.failover.kafka.LogReader;
import io.pgbaton.failover.kafka.RecordDecoder;
import io.pgbaton.failover.kafka.TopicWatch;
import io.pgbaton.failover.kafka.TransactionalJournal;
import io.pgbaton.failover.kafka.VerifiedGroupMembers;
import io.pgbaton.failover.run.Inbound;
import io.pgbaton.failover.run.Meters;
import io.pgbaton.failover.run.RecordSource;
import io.pgbaton.failover.run.StallSample;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidSessionTimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads decisions, requests and events from all partitions, so that a takeover need not load any history.
/// Heartbeats are read only from the partitions that this instance owns.
///
/// Of the reports from before a takeover, only node descriptions and WAL positions are used, because the rest may
/// be outdated (rule O1).
public final class KafkaRecordSource implements RecordSource, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(KafkaRecordSource.class);
    private static final byte[] SERVICES_KEY = ClusterId.FLEET.name().getBytes(StandardCharsets.UTF_8);

    private final TopicWatch watch;
    private final LogReader log;
    private final OwnerGroup group;
    private final TransactionalJournal journal;
    private final OwnedPartitions owned;
    private final HeartbeatOffsets sampled;
    private final RecordDecoder decoder;
    private final Map<String, Topic> topics;
    private final Placement placement;
    private final KafkaBackoff failures;
    private final TakeoverOrder order = new TakeoverOrder();
    private final EarlierPositions earlier = new EarlierPositions();
    private volatile OwnershipStatus ownership = OwnershipStatus.NONE;

    /// `session` is the consumer group's session timeout.
    record Parameters(KafkaSettings settings, int partitions, Duration session, Duration lease, TopicWatch topics) {}

    KafkaRecordSource(Parameters parameters, RecordDecoder decoder, TransactionalJournal journal, Meters meters) {
        this.watch = parameters.topics();
        this.log = new LogReader(parameters.settings(), parameters.partitions(), watch);
        try {
            this.group = new OwnerGroup(parameters.settings(), parameters.session(), parameters.lease());
        } catch (KafkaException e) {
            log.close();
            throw e;
        }
        this.sampled = new HeartbeatOffsets(parameters.settings(), parameters.lease());
        this.owned = new OwnedPartitions(log, journal, meters, sampled, order);
        this.failures = new KafkaBackoff(parameters.settings().bootstrapServers());
        this.decoder = decoder;
        this.journal = journal;
        this.placement = new Placement(parameters.partitions());
        this.topics = Arrays.stream(Topic.values()).collect(Collectors.toMap(Topic::topicName, Function.identity()));
    }

    /// Starts to read. `nowMillis` is the wall-clock time, used to find recent records.
    public void open(long nowMillis) {
        log.open(nowMillis);
    }

    @Override
    public List<Inbound> poll(Duration timeout) {
        List<Inbound> inbound = new ArrayList<>();
        try {
            updateOwnership();
            // a takeover must read the events, which show the requests that are already answered
            log.poll(timeout, !ownership.isSettled(), record -> {
                if (isServiceMessage(record)) {
                    watch.members().read(record.value());
                } else {
                    decoder.read(topicOf(record), record, placement)
                            .flatMap(read -> asEvidence(record, read))
                            .ifPresent(inbound::add);
                }
            });
            owned.advance(group.assigned(), new MonotonicTime(System.nanoTime()));
        } catch (InterruptException | WakeupException | InvalidSessionTimeoutException e) {
            throw e;
        } catch (OffsetOutOfRangeException e) {
            handleLostRecords(e.offsetOutOfRangePartitions().keySet());
        } catch (KafkaException e) {
            failures.log("failed to read", e);
            // A rejected login fails at once, so the decision loop would spin. A longer backoff would delay decisions.
            LockSupport.parkNanos(timeout.toNanos());
        }
        ownership = new OwnershipStatus(owned.live(), group.claimed(), group.hasJoined(), log.hasReadHistory());
        inbound.addAll(earlier.take(ownership.deciding(), owned.all()));
        return inbound;
    }

    /// Whether the record is a message between failover service instances.
    private static boolean isServiceMessage(ConsumerRecord<byte[], byte[]> record) {
        return record.topic().equals(Topic.REQUESTS.topicName()) && Arrays.equals(record.key(), SERVICES_KEY);
    }

    /// Returns the introduction to send to the other instances, if one is due. Called on the decision thread.
    Optional<VerifiedGroupMembers.Introduction> introduction() {
        return watch.members().nextIntroduction(group.member(), new MonotonicTime(System.nanoTime()));
    }

    private void updateOwnership() {
        boolean rejoining = !group.retained().isEmpty();
        // joining earlier would take partitions from a working instance before this one can decide
        Set<Integer> revoked = log.hasReadHistory() ? group.poll() : Set.of();
        Set<Integer> kept = new HashSet<>(group.assigned());
        // an unfinished takeover must not continue, because it would fence the next owner
        group.retained().stream().filter(journal::isOpen).forEach(kept::add);
        owned.end(revoked, kept);
        log.checkPartitions();
        // after a rejoin, this also reveals whether another instance has fenced the writers
        if (log.haveBrokersChanged() || (rejoining && group.retained().isEmpty())) {
            journal.reconnect(order::isOccupied);
        }
        if (group.hasJoined()) {
            List<Integer> live = owned.live();
            sampled.sample(
                    IntStream.range(0, placement.partitions())
                            .boxed()
                            .filter(partition -> !live.contains(partition))
                            .toList(),
                    new MonotonicTime(System.nanoTime()));
        }
        log.addLateTopics(System.currentTimeMillis());
    }

    /// Handles the loss of acknowledged records: a topic was recreated or truncated, or a broker lost its disk.
    private void handleLostRecords(Set<TopicPartition> logs) {
        LOG.error(
                "Partitions {} do not contain the next offset to read, so records were lost. Reading them again from the start.",
                logs);
        owned.restart(logs);
        Set<TopicPartition> again = new HashSet<>(logs);
        again.removeIf(each -> each.topic().equals(Topic.HEARTBEATS.topicName()));
        log.readAgain(again);
    }

    private Topic topicOf(ConsumerRecord<byte[], byte[]> record) {
        return Objects.requireNonNull(topics.get(record.topic()), record.topic());
    }

    private Optional<Inbound> asEvidence(ConsumerRecord<byte[], byte[]> record, Inbound read) {
        if (read instanceof Inbound.DecisionIn || read instanceof Inbound.RequestIn) {
            order.markOccupied(record.partition());
        }
        if (!(read instanceof Inbound.ReportIn(int partition, var report))) {
            return Optional.of(read);
        }
        Optional<OwnedPartition> here = owned.of(partition);
        if (here.isEmpty()
                || report instanceof NodeDescribed
                || record.offset() >= here.get().liveFrom()) {
            return here.map(_ -> read);
        }
        if (report instanceof Heartbeat heartbeat) {
            earlier.add(partition, heartbeat);
            here.get().stall().ifPresent(sample -> sample.count(heartbeat, record.offset()));
        }
        return Optional.empty();
    }

    @Override
    public boolean hasLostViews() {
        return watch.hasLostViews();
    }

    @Override
    public boolean isCaughtUp() {
        return ownership.caughtUp();
    }

    @Override
    public OptionalLong ownershipEpoch(int partition) {
        return owned.of(partition)
                .filter(ownedPartition -> ownedPartition.isAt(OwnedPartition.Step.LIVE))
                .map(ownedPartition -> OptionalLong.of(ownedPartition.number()))
                .orElse(OptionalLong.empty());
    }

    @Override
    public Optional<MonotonicTime> heartbeatsReadSince(int partition) {
        return owned.of(partition).flatMap(OwnedPartition::liveSince);
    }

    @Override
    public Optional<StallSample> sampleBeforeStall(int partition) {
        return owned.of(partition).flatMap(OwnedPartition::stall);
    }

    @Override
    public Duration lag(int partition) {
        return owned.lag(partition);
    }

    /// The highest lag of any partition as of the last poll.
    Duration maxLag() {
        return owned.maxLag();
    }

    /// The ownership as of the last poll. Thread-safe.
    public OwnershipStatus ownership() {
        return ownership;
    }

    /// Whether this instance owns `cluster`. Thread-safe.
    boolean owns(ClusterId cluster) {
        return ownership
                .deciding()
                .contains(placement.partitionOf(cluster.name().getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public long decisionsReadTo(int partition) {
        return log.positionOf(new TopicPartition(Topic.DECISIONS.topicName(), partition));
    }

    @Override
    public OptionalLong decisionsEnd(int partition) {
        return owned.decisionsEnd(partition);
    }

    @Override
    public void close() {
        try {
            group.close();
        } finally {
            sampled.close();
            log.close();
        }
    }
}
