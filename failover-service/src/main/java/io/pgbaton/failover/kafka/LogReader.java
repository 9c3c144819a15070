package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.credentials.signing.RecordSummary;
import io.pgbaton.failover.run.RequestLedger;
import io.pgbaton.kafka.BrokerList;
import io.pgbaton.kafka.ClockWatch;
import io.pgbaton.kafka.StartOffsets;
import io.pgbaton.kafka.VerifyingInterceptor;
import io.pgbaton.topics.TopicSurvey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Reads all topics with one consumer, so that the decision thread sees a single order. After [#open], only [#poll]
/// blocks; offsets are looked up in the background by [#offsets].
public final class LogReader implements AutoCloseable {

    /// Reading stops after this long, so that the caller keeps deciding and stays in its consumer group.
    private static final Duration READ_BUDGET = Duration.ofMillis(20);

    /// A flood of events must not delay decisions.
    private static final Duration EVENT_BUDGET = Duration.ofMillis(1);

    private static final long FULL_READ_RECORDS = 100_000;
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration REQUESTS_LOOKBACK = Duration.ofHours(1);
    private static final Duration EVENTS_LOOKBACK = Duration.ofHours(2);
    /// Decisions can be made without these topics for a while.
    private static final List<Topic> OPTIONAL_TOPICS = List.of(Topic.REQUESTS, Topic.EVENTS);

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final ClockWatch clock;
    private final TakeoverReads takeovers;
    private final FetchedRecords fetched = new FetchedRecords();
    private final FetchedRecords fetchedEvents = new FetchedRecords();
    private final OffsetLookup offsets;
    private final int partitions;
    private final TopicWatch topics;
    /// The optional topics that are being read.
    private final Set<Topic> read = EnumSet.noneOf(Topic.class);
    private final Map<Topic, CompletableFuture<OffsetLookup.Offsets>> lateTopics = new EnumMap<>(Topic.class);
    private final Set<TopicPartition> takenOver = new HashSet<>();
    private Map<TopicPartition, Long> unread = Map.of();
    private Set<Integer> brokers = Set.of();

    public LogReader(KafkaSettings settings, int partitions, TopicWatch topics) {
        Map<String, Object> config = settings.reader();
        // verifying a whole fetch of claims at once could take seconds
        this.takeovers = new TakeoverReads(VerifyingInterceptor.detach(config).orElse(null), this::rewind);
        this.consumer = BrokerList.consumer(config);
        try {
            this.offsets = new OffsetLookup(
                    settings, List.of(new TopicPartition(Topic.DECISIONS.topicName(), 0), heartbeatsOf(0)));
        } catch (KafkaException e) {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
            throw e;
        }
        this.partitions = partitions;
        this.topics = topics;
        this.clock = ClockWatch.of(consumer);
    }

    public OffsetLookup offsets() {
        return offsets;
    }

    /// Starts to read the decisions, requests and events of all partitions. `nowMillis` is the wall-clock time,
    /// used to find recent records.
    public void open(long nowMillis) {
        OPTIONAL_TOPICS.stream()
                .filter(topic -> topics.isWritable(topic, partitions - 1))
                .forEach(read::add);
        List<TopicPartition> history = new ArrayList<>();
        IntStream.range(0, partitions).forEach(partition -> history.addAll(historyOf(partition)));
        consumer.assign(history);
        unread = consumer.endOffsets(history, STARTUP_TIMEOUT);
        Instant now = Instant.ofEpochMilli(nowMillis);
        read.forEach(topic -> StartOffsets.since(consumer, of(topic), now.minus(lookbackOf(topic)), STARTUP_TIMEOUT)
                .forEach(consumer::seek));
        Map<TopicPartition, Long> decisions = new HashMap<>(unread);
        decisions.keySet().retainAll(of(Topic.DECISIONS));
        StartOffsets.ofDecisions(consumer, decisions, FULL_READ_RECORDS, now, STARTUP_TIMEOUT)
                .forEach(consumer::seek);
    }

    private static Duration lookbackOf(Topic topic) {
        return topic == Topic.EVENTS ? EVENTS_LOOKBACK : REQUESTS_LOOKBACK;
    }

    private List<TopicPartition> of(Topic topic) {
        return IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(topic.topicName(), partition))
                .toList();
    }

    /// Returns the existing topic partitions that must be read to the end before any decision for `partition`.
    public List<TopicPartition> historyOf(int partition) {
        return Stream.concat(Stream.of(Topic.DECISIONS), read.stream().filter(topics::has))
                .map(topic -> new TopicPartition(topic.topicName(), partition))
                .toList();
    }

    /// Starts to read the optional topics that were missing at startup, with the same lookback.
    public void addLateTopics(long nowMillis) {
        for (Topic topic : OPTIONAL_TOPICS) {
            if (!read.contains(topic) && topics.isWritable(topic, partitions - 1)) {
                CompletableFuture<OffsetLookup.Offsets> lookup = lateTopics.computeIfAbsent(
                        topic,
                        _ -> offsets.since(
                                of(topic), Instant.ofEpochMilli(nowMillis).minus(lookbackOf(topic))));
                if (lookup.state() == Future.State.SUCCESS) {
                    add(lookup.resultNow().starts());
                    read.add(topic);
                }
            }
        }
        lateTopics.entrySet().removeIf(each -> read.contains(each.getKey()) || hasFailed(each.getValue()));
    }

    private static boolean hasFailed(Future<?> lookup) {
        return lookup.state() == Future.State.FAILED;
    }

    public static TopicPartition heartbeatsOf(int partition) {
        return new TopicPartition(Topic.HEARTBEATS.topicName(), partition);
    }

    /// Passes the available records to `handler`. Events only report what has happened, so a flood of them yields
    /// to the other topics unless `eventsUrgent` is set. Throws [OffsetOutOfRangeException] if a partition does
    /// not contain the next offset to read.
    public void poll(Duration timeout, boolean eventsUrgent, Consumer<ConsumerRecord<byte[], byte[]>> handler) {
        if (fetched.isEmpty()) {
            fetch(fetchedEvents.isEmpty() ? timeout : Duration.ZERO);
        }
        Consumer<ConsumerRecord<byte[], byte[]>> verifying = record -> {
            if (takeovers.accepts(record)) {
                handler.accept(record);
            }
        };
        fetched.drain(READ_BUDGET, verifying);
        fetchedEvents.drain(eventsUrgent ? READ_BUDGET : EVENT_BUDGET, event -> {
            if (takenOver.contains(heartbeatsOf(event.partition())) || isNeededByEveryInstance(event.value())) {
                verifying.accept(event);
            }
        });
    }

    private void fetch(Duration timeout) {
        if (fetchedEvents.isEmpty()) {
            consumer.resume(consumer.paused());
        } else {
            consumer.pause(of(Topic.EVENTS));
        }
        ConsumerRecords<byte[], byte[]> records = consumer.poll(timeout);
        records.partitions().forEach(log -> queueOf(log).add(log, takeovers.collect(log, records.records(log))));
        takeovers.release(this::fetchPosition, fetched);
    }

    private FetchedRecords queueOf(TopicPartition log) {
        return log.topic().equals(Topic.EVENTS.topicName()) ? fetchedEvents : fetched;
    }

    public boolean hasReadHistory() {
        if (!unread.isEmpty() && isAt(unread)) {
            unread = Map.of();
        }
        return unread.isEmpty();
    }

    public boolean isAt(Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream()
                .allMatch(end -> isGone(end.getKey()) || positionOf(end.getKey()) >= end.getValue());
    }

    private boolean isGone(TopicPartition log) {
        return OPTIONAL_TOPICS.stream().anyMatch(topic -> topic.topicName().equals(log.topic()) && !topics.has(topic));
    }

    /// The next offset to read. It is -1 during a compaction, and while the consumer validates or resets it, as it
    /// does after a leader change.
    public long positionOf(TopicPartition log) {
        return takeovers.isCollecting(log) ? -1 : queueOf(log).nextOffset(log).orElseGet(() -> fetchPosition(log));
    }

    private long fetchPosition(TopicPartition log) {
        try {
            return consumer.position(log, Duration.ZERO);
        } catch (TimeoutException _) {
            return -1;
        }
    }

    /// The number of unread records according to the last fetch.
    public long unreadOf(TopicPartition log) {
        return queueOf(log).size(log) + consumer.currentLag(log).orElse(0);
    }

    /// Whether the set of brokers with an in-sync replica of the decision log has changed since the last call.
    public boolean haveBrokersChanged() {
        Set<Integer> before = brokers;
        try {
            brokers = consumer.partitionsFor(Topic.DECISIONS.topicName(), Duration.ZERO).stream()
                    .flatMap(partition -> Stream.of(partition.inSyncReplicas()))
                    .map(Node::id)
                    .collect(Collectors.toSet());
        } catch (TimeoutException _) {
            return false;
        }
        return !before.isEmpty() && !before.equals(brokers);
    }

    /// Starts to read more partitions, at the given offsets.
    public void add(Map<TopicPartition, Long> starts) {
        Set<TopicPartition> all = new HashSet<>(consumer.assignment());
        all.addAll(starts.keySet());
        consumer.assign(all);
        starts.forEach(consumer::seek);
    }

    /// Starts to read heartbeats at `start`. Superseded reports before offset `liveFrom` may be left out.
    public void takeOver(TopicPartition heartbeats, long start, long liveFrom) {
        add(Map.of(heartbeats, start));
        takenOver.add(heartbeats);
        takeovers.begin(heartbeats, start, liveFrom);
    }

    private void rewind(TopicPartition log, long offset) {
        fetched.discard(log);
        consumer.seek(log, offset);
    }

    public void drop(TopicPartition log) {
        takenOver.remove(log);
        takeovers.cancel(log);
        queueOf(log).discard(log);
        List<TopicPartition> all = new ArrayList<>(consumer.assignment());
        if (all.remove(log)) {
            consumer.assign(all);
        }
    }

    /// Reads these partitions again from the start. Records that were already read have no effect (rule O4).
    public void readAgain(Set<TopicPartition> logs) {
        // an empty collection would mean all partitions
        if (!logs.isEmpty()) {
            logs.forEach(log -> queueOf(log).discard(log));
            consumer.seekToBeginning(logs);
        }
    }

    /// Throws `IllegalStateException` if the partition count has changed, because clusters would then map to the
    /// wrong partitions.
    public void checkPartitions() {
        for (Topic topic : TopicSurvey.REQUIRED) {
            int found = topics.partitionsOf(topic);
            if (found != 0 && found != partitions) {
                throw new IllegalStateException("topic " + topic.topicName() + " has " + found
                        + " partitions instead of " + partitions
                        + ", so no decisions can be made. Recreate the topics with the same partition count.");
            }
        }
    }

    @Override
    public void close() {
        clock.close();
        offsets.close();
        consumer.close(CloseOptions.timeout(Duration.ofSeconds(2)));
    }

    /// Whether the event can affect a request's status or an explanation, which every instance serves, or is a
    /// finding, which the next owner may need (rule P9). A malformed event passes, so that it is counted. Only a
    /// partition's owner verifies the other events, because it reports the forged ones (rule D3).
    private static boolean isNeededByEveryInstance(byte @Nullable [] event) {
        return RecordSummary.read(Topic.EVENTS, event)
                .map(summary -> summary.answers()
                        || EventKind.named(summary.type())
                                .filter(kind -> kind == EventKind.DECISION_EXPLAINED
                                        || kind == EventKind.FINDING_OPENED
                                        || RequestLedger.mayComplete(kind))
                                .isPresent())
                .orElse(true);
    }
}
