package io.pgbaton.simulation.service;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.run.Inbound;
import io.pgbaton.failover.run.RecordSource;
import io.pgbaton.failover.run.StallSample;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.faults.Mutations;
import io.pgbaton.simulation.kafka.KafkaLink;
import io.pgbaton.simulation.kafka.SimulatedKafka;
import io.pgbaton.simulation.kafka.SimulatedTopic;
import io.pgbaton.simulation.kafka.TopicReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads for one owner of the partition in the order of rule O1: decisions, requests and events to their end, and
/// then heartbeats from an end offset fetched after that.
final class SimulatedRecordSource implements RecordSource {

    private static final int PARTITION = 0;
    private static final Duration LOOK_BACK = Duration.ofSeconds(20);
    private static final long RETRY_NANOS = 200_000_000L;

    private final KafkaLink link;
    private final Runnable arrived;
    private final TopicReader<Decision> decisions;
    private final TopicReader<Request> requests;
    private final TopicReader<ClusterEvent> events;
    private final Deque<Delayed> delayed = new ArrayDeque<>();
    private final LongSupplier lag;
    private final Supplier<Instant> wallClock;
    private final List<Inbound> injected = new ArrayList<>();
    private final int decisionsEnd;
    private final int requestsEnd;
    private final int eventsEnd;
    private @Nullable TopicReader<Report> heartbeats;
    private int heartbeatsEnd = Integer.MAX_VALUE;
    private boolean requested;
    private final Start start;
    private final Set<Decision> readEarlier;
    private Optional<MonotonicTime> readSince = Optional.empty();
    private Optional<StallSample> stallSample = Optional.empty();

    /// A fetched heartbeat that the service has not processed yet.
    private record Delayed(long fetched, long due, Report report) {}

    /// `decisionsEnd` was fetched after the takeover. `sampled` is the age of the sampled heartbeat offset, or zero
    /// without one. `stalled` is whether Kafka has stalled since then.
    record Start(int decisionsEnd, Duration sampled, boolean stalled, Mutations mutations) {}

    /// Heartbeats are read `lag` nanoseconds late.
    SimulatedRecordSource(
            KafkaLink link, Start start, LongSupplier lag, Supplier<Instant> wallClock, Runnable arrived) {
        this.lag = lag;
        this.start = start;
        int sampledEnd = start.sampled().isPositive() ? link.kafka().decisions().offsetWithin(start.sampled()) : 0;
        this.readEarlier = new HashSet<>(
                link.kafka().decisions().from(0, Integer.MAX_VALUE).records());
        readEarlier.removeAll(new HashSet<>(
                link.kafka().decisions().from(sampledEnd, Integer.MAX_VALUE).records()));
        this.wallClock = wallClock;
        SimulatedKafka kafka = link.kafka();
        this.link = link;
        this.arrived = arrived;
        this.decisionsEnd = start.decisionsEnd();
        this.requestsEnd = kafka.requests().end();
        this.eventsEnd = kafka.events().end();
        this.decisions = new TopicReader<>(link, kafka.decisions(), 0, arrived);
        this.requests = new TopicReader<>(link, kafka.requests(), 0, arrived);
        this.events = new TopicReader<>(link, kafka.events(), 0, arrived);
        decisions.start();
        requests.start();
        events.start();
        if (start.mutations().has(Mutation.ANSWERS_OVERTAKE)) {
            kafka.onAnswer(
                    answer -> link.program().callback(() -> inject(answer)).run());
        }
    }

    @Override
    public List<Inbound> poll(Duration timeout) {
        List<Inbound> inbound = new ArrayList<>(injected);
        injected.clear();
        decisions.poll().forEach(each -> inbound.add(new Inbound.DecisionIn(PARTITION, each, wallClock.get())));
        requests.poll().forEach(each -> inbound.add(new Inbound.RequestIn(PARTITION, each)));
        events.poll().forEach(each -> inbound.add(new Inbound.EventIn(each)));
        if (heartbeats != null) {
            heartbeats.poll().forEach(each -> queue(each, lag.getAsLong()));
            while (!delayed.isEmpty()
                    && delayed.getFirst().due() <= link.program().clock().nanos()) {
                inbound.add(
                        new Inbound.ReportIn(PARTITION, delayed.removeFirst().report()));
            }
        } else if (hasReadHistory() && !requested) {
            requested = true;
            requestHeartbeatsEnd();
        }
        return inbound;
    }

    void queue(Report report, long nanos) {
        long now = link.program().clock().nanos();
        delayed.add(new Delayed(now, now + nanos, report));
    }

    @Override
    public Duration lag(int partition) {
        return delayed.isEmpty() || start.mutations().has(Mutation.LAG_IGNORED)
                ? Duration.ZERO
                : Duration.ofNanos(
                        link.program().clock().nanos() - delayed.getFirst().fetched());
    }

    /// A request whose response has not been read yet would be executed again.
    private boolean hasReadHistory() {
        return decisions.position() >= decisionsEnd
                && requests.position() >= requestsEnd
                && events.position() >= eventsEnd;
    }

    private void requestHeartbeatsEnd() {
        if (heartbeats != null) {
            return;
        }
        link.request(() -> link.kafka().heartbeats().end(), this::readHeartbeatsFrom);
        link.program().after(RETRY_NANOS, this::requestHeartbeatsEnd);
    }

    /// Starts reading at the end or at the sampled offset. From earlier records, only recent node descriptions and
    /// WAL positions are used, not states.
    private void readHeartbeatsFrom(int fetched) {
        if (heartbeats == null) {
            heartbeatsEnd = fetched;
            int end = fetched;
            // 1% less, to allow for this host's clock drift
            MonotonicTime sampledAt = new MonotonicTime(
                    link.program().clock().nanos() - start.sampled().toNanos() * 99 / 100);
            int sampled = Math.min(fetched, link.kafka().heartbeats().offsetWithin(start.sampled()));
            if (start.stalled()) {
                stallSample = Optional.of(countHeartbeats(sampled, fetched, sampledAt));
            } else if (start.sampled().isPositive()) {
                readSince = Optional.of(sampledAt);
                end = start.mutations().has(Mutation.SAMPLE_NOT_READ) ? fetched : sampled;
            }
            TopicReader<Report> reader = new TopicReader<>(link, link.kafka().heartbeats(), end, arrived);
            heartbeats = reader;
            reader.start();
            SimulatedTopic<Report> all = link.kafka().heartbeats();
            boolean perProcess = !start.mutations().has(Mutation.EARLIER_PROCESS_IGNORED);
            SequencedMap<String, Inbound> positions = new LinkedHashMap<>();
            link.kafka()
                    .signatureFilter(all)
                    .of(all.from(Math.min(all.offsetWithin(LOOK_BACK), end), end))
                    .forEach(each -> {
                        if (each instanceof NodeDescribed) {
                            injected.add(new Inbound.ReportIn(PARTITION, each));
                        } else if (each instanceof Heartbeat heartbeat
                                && heartbeat.server().wal() != null) {
                            String sender = heartbeat.node() + "/"
                                    + (perProcess ? heartbeat.beat().boot() : "");
                            positions.putLast(sender, new Inbound.PositionIn(PARTITION, heartbeat));
                        }
                    });
            injected.addAll(positions.values());
            arrived.run();
        }
    }

    private StallSample countHeartbeats(int from, int to, MonotonicTime sampledAt) {
        StallSample sample = new StallSample(from, sampledAt);
        SimulatedTopic<Report> all = link.kafka().heartbeats();
        for (Report report : link.kafka().signatureFilter(all).of(all.from(from, to - from))) {
            if (report instanceof Heartbeat heartbeat && !start.mutations().has(Mutation.HEARTBEATS_NOT_COUNTED)) {
                sample.count(heartbeat, from);
            }
        }
        return sample;
    }

    /// An instance that sampled offsets was standing by, and had read the older claims at that time.
    MonotonicTime readAt(Inbound inbound, MonotonicTime now) {
        boolean earlier = inbound instanceof Inbound.DecisionIn(int _, Decision.Claim claim, var _)
                && readEarlier.contains(claim);
        return earlier
                ? now.plus(start.sampled().multipliedBy(99).dividedBy(100).negated())
                : now;
    }

    /// Delivers a report that bypasses the topic, for a mutation.
    void inject(Report report) {
        injected.add(new Inbound.ReportIn(PARTITION, report));
        arrived.run();
    }

    @Override
    public boolean isCaughtUp() {
        TopicReader<Report> reader = heartbeats;
        return reader != null && reader.position() >= heartbeatsEnd;
    }

    @Override
    public Optional<MonotonicTime> heartbeatsReadSince(int partition) {
        return readSince;
    }

    @Override
    public Optional<StallSample> sampleBeforeStall(int partition) {
        return stallSample;
    }

    @Override
    public long decisionsReadTo(int partition) {
        return decisions.position();
    }

    @Override
    public OptionalLong decisionsEnd(int partition) {
        return OptionalLong.of(link.kafka().decisions().end());
    }
}
