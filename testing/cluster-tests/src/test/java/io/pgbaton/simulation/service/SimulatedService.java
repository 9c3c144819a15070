package io.pgbaton.simulation.service;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.DecisionTime;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.run.DecisionLoop;
import io.pgbaton.failover.run.ExplanationStore;
import io.pgbaton.failover.run.Inbound;
import io.pgbaton.failover.run.MarkerSender;
import io.pgbaton.failover.run.Meters;
import io.pgbaton.failover.run.RequestLedger;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.faults.Mutations;
import io.pgbaton.simulation.kafka.KafkaLink;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A simulated failover service: the production decision loop with simulated I/O. It owns the partition or stands
/// by, and loses its state when it is killed.
public final class SimulatedService {

    private static final long POLL = 20_000_000L;
    private static final long REQUEST_TIMEOUT = 1_500_000_000L;
    private static final Duration SAMPLE_AGE = Duration.ofMillis(3_600);
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(400);
    private static final Duration STALL = Duration.ofMillis(1_600);

    private final String name;
    private final KafkaLink link;
    private final FailoverRules rules;
    private final Mutations mutations;
    private final Supplier<Instant> wallClock;
    private @Nullable DecisionLoop loop;
    private @Nullable SimulatedRecordSource source;
    private List<ClusterView> recalled = List.of();
    private long markers;
    private long lag;
    private int ownership;
    private int poll;
    private @Nullable SimulatedJournal journal;
    private boolean waits;
    private long lastTurn;

    public SimulatedService(
            String name, KafkaLink link, FailoverRules rules, Mutations mutations, Supplier<Instant> wallClock) {
        this.name = name;
        this.link = link;
        this.rules = rules;
        this.mutations = mutations;
        this.wallClock = wallClock;
    }

    public String name() {
        return name;
    }

    public KafkaLink link() {
        return link;
    }

    public boolean owns() {
        return loop != null && link.program().isAlive();
    }

    /// Delays the reading of heartbeats by this much.
    public void lag(long nanos) {
        lag = nanos;
    }

    /// Suspends the owner after it has chosen the next primary, and before it writes that choice.
    public void suspendAtPromotion(Consumer<NodeId> chosen) {
        if (journal != null) {
            journal.suspendAtPromotion(chosen);
        }
    }

    /// Puts a marker for another cluster of the partition into the backlog, to be read after `nanos`.
    public void queueNeighborMarker(long nanos) {
        Marker marker = new Sender(ownership).next(new ClusterId("neighbor"));
        if (source != null) {
            source.queue(
                    mutations.has(Mutation.EARLIER_MARKER)
                            ? new Marker(marker.cluster(), marker.writer(), Long.MAX_VALUE)
                            : marker,
                    nanos);
        }
    }

    /// Returns its state of a cluster for the checks, or empty if it does not own the partition.
    public Optional<ClusterState> stateOf(ClusterId cluster) {
        DecisionLoop run = loop;
        return run == null || !link.program().isAlive() ? Optional.empty() : run.stateOf(cluster);
    }

    /// Handles the assignment of the partition: fences the previous owner and then reads (rule O1).
    public void takeOver() {
        int number = ++ownership;
        loop = null;
        source = null;
        tryTakeOver(number);
    }

    private void tryTakeOver(int number) {
        if (number != ownership || loop != null) {
            return;
        }
        link.request(
                () -> new Takeover(
                        link.kafka().takeOver(), link.kafka().decisions().end()),
                taken -> {
                    if (number == ownership && loop == null) {
                        begin(taken, number);
                    }
                });
        link.program().after(REQUEST_TIMEOUT, () -> tryTakeOver(number));
    }

    private record Takeover(int epoch, int decisionsEnd) {}

    private void begin(Takeover taken, int number) {
        Optional<Duration> stall =
                link.kafka().heartbeats().ageOfStall(STALL, SAMPLE_AGE).map(SAMPLE_INTERVAL::plus);
        SimulatedRecordSource reading = new SimulatedRecordSource(
                link,
                new SimulatedRecordSource.Start(
                        taken.decisionsEnd(),
                        stall.orElse(taken.epoch() % 2 == 0 ? SAMPLE_AGE : Duration.ZERO),
                        stall.isPresent(),
                        mutations),
                () -> lag,
                wallClock,
                this::wake);
        source = reading;
        journal = new SimulatedJournal(link, taken.epoch(), () -> fenced(number));
        loop = new DecisionLoop(
                rules,
                new DecisionLoop.Ports(reading, journal, new Sender(number), Meters.NONE),
                new DecisionLoop.ReadModels(new RequestLedger(), new ExplanationStore()));
        loop.remember(recalled);
        recalled = List.of();
        lastTurn = link.program().clock().nanos();
        pollAgain(number);
    }

    private void fenced(int number) {
        if (number == ownership) {
            release();
        }
    }

    /// Releases the partition, because another service owns it or this run has ended.
    public void release() {
        ownership++;
        loop = null;
        source = null;
    }

    /// Ends the current poll early, because records have arrived.
    private void wake() {
        int number = ownership;
        int waiting = poll;
        link.program().then(() -> turn(number, waiting));
    }

    /// Simulates a single thread: a poll starts after the previous turn, and ends when records arrive or it times
    /// out.
    private void pollAgain(int number) {
        int waiting = ++poll;
        waits = true;
        link.program().after(POLL, () -> turn(number, waiting));
    }

    private void turn(int number, int waiting) {
        DecisionLoop run = loop;
        SimulatedRecordSource reading = source;
        if (number != ownership || waiting != poll || !waits || run == null || reading == null) {
            return;
        }
        waits = false;
        List<Inbound> inbound = mutations.asRead(reading.poll(Duration.ZERO), viewOf(run));
        // the service may be suspended between reading and deciding
        link.program().then(() -> decide(number, run, inbound));
    }

    private void decide(int number, DecisionLoop run, List<Inbound> inbound) {
        if (number != ownership) {
            return;
        }
        long nanos = link.program().clock().nanos();
        boolean stalled = nanos - lastTurn >= rules.lease().toNanos();
        lastTurn = nanos;
        if (stalled) {
            takeOver();
            return;
        }
        MonotonicTime moment = new MonotonicTime(nanos);
        SimulatedRecordSource reading = Objects.requireNonNull(source);
        inbound.forEach(each -> read(run, asRead(run, each), reading.readAt(each, moment)));
        run.turn(new DecisionTime(moment, wallClock.get()));
        pollAgain(number);
    }

    private void read(DecisionLoop run, Inbound inbound, MonotonicTime at) {
        if (mutations.has(Mutation.LATE_HEARTBEAT_IGNORED) && isLateHeartbeat(run, inbound, at)) {
            return;
        }
        if (mutations.has(Mutation.LATE_HEARTBEAT_RESTARTS) && isLateHeartbeat(run, inbound, at)) {
            run.read(inbound, at);
        }
        boolean backdated = mutations.has(Mutation.SILENT_CANDIDATE_NOT_AWAITED) && followsFailedPromotion(inbound);
        run.read(inbound, backdated ? at.plus(rules.lease().negated()) : at);
    }

    private static boolean followsFailedPromotion(Inbound inbound) {
        return inbound instanceof Inbound.DecisionIn(int _, Decision.ViewChanged changed, var _)
                && changed.view().phase() instanceof Phase.Freezing freezing
                && freezing.cause() == Reason.PROMOTION_TIMED_OUT;
    }

    private static boolean isLateHeartbeat(DecisionLoop run, Inbound inbound, MonotonicTime at) {
        return inbound instanceof Inbound.ReportIn(int _, Heartbeat heartbeat)
                && run.stateOf(heartbeat.cluster())
                        .filter(state -> state.view().isPrimary(heartbeat.node()))
                        .flatMap(state -> state.evidence().of(heartbeat.node()).lastHeartbeat())
                        .filter(last -> at.since(last.at()).compareTo(STALL) >= 0)
                        .isPresent();
    }

    private ClusterView viewOf(DecisionLoop run) {
        ClusterId cluster = link.kafka().cluster();
        return run.stateOf(cluster).map(ClusterState::view).orElseGet(() -> ClusterView.empty(cluster));
    }

    private Inbound asRead(DecisionLoop run, Inbound inbound) {
        return inbound instanceof Inbound.DecisionIn(int partition, Decision decision, Instant at)
                        && mutations.has(Mutation.NO_FIRST_WINS)
                ? new Inbound.DecisionIn(partition, mutations.asRead(decision, viewOf(run)), at)
                : inbound;
    }

    /// The topic IDs changed: the service starts a new run, and keeps only the views that it had read.
    public void logLost() {
        recalled = loop == null ? recalled : loop.views();
        release();
    }

    /// Simulates `kill -9` and a restart.
    public void restart() {
        recalled = List.of();
        link.program().kill();
        release();
        link.program().start();
    }

    private final class Sender implements MarkerSender {
        private final String writer;

        Sender(int number) {
            this.writer = name + "/" + link.program().incarnation() + "/" + number;
        }

        @Override
        public Marker next(ClusterId cluster) {
            return new Marker(cluster, writer, ++markers);
        }

        @Override
        public void send(int partition, Marker marker) {
            SimulatedRecordSource reading = source;
            if (reading != null && mutations.has(Mutation.NO_BARRIER)) {
                reading.inject(marker);
                return;
            }
            link.program()
                    .then(() -> link.deliver(() -> link.kafka().heartbeats().append(marker), REQUEST_TIMEOUT, _ -> {}));
        }
    }
}
