package io.pgbaton.simulation.service;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.failover.decide.FailoverPolicy;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.DecisionTime;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.run.Explanations;
import io.pgbaton.failover.run.FleetRun;
import io.pgbaton.failover.run.Inbound;
import io.pgbaton.failover.run.MarkerSender;
import io.pgbaton.failover.run.Meters;
import io.pgbaton.failover.run.RequestLedger;
import io.pgbaton.simulation.bus.BusLink;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.faults.Mutations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A simulated failover service: the production decision loop with simulated I/O. It owns the partition or stands
/// by, and loses its state when it is killed.
public final class SimulatedService {

    private static final long POLL = 20_000_000L;
    private static final long MARKER_PATIENCE = 1_500_000_000L;

    private final String name;
    private final BusLink wire;
    private final FailoverRules rules;
    private final Mutations mutations;
    private final Supplier<Instant> wallClock;
    private @Nullable FleetRun fleet;
    private @Nullable ServiceBus bus;
    private List<ClusterView> recalled = List.of();
    private long markers;
    private long lag;
    private int owning;
    private int poll;
    private boolean waits;
    private long lastTurn;

    public SimulatedService(
            String name, BusLink wire, FailoverRules rules, Mutations mutations, Supplier<Instant> wallClock) {
        this.name = name;
        this.wire = wire;
        this.rules = rules;
        this.mutations = mutations;
        this.wallClock = wallClock;
    }

    public String name() {
        return name;
    }

    public BusLink wire() {
        return wire;
    }

    public boolean owns() {
        return fleet != null && wire.program().isAlive();
    }

    /// Delays the reading of heartbeats by this much.
    public void lag(long nanos) {
        lag = nanos;
    }

    /// Returns its state of a cluster for the checks, or empty if it does not own the partition.
    public Optional<ClusterState> stateOf(ClusterId cluster) {
        FleetRun run = fleet;
        return run == null || !wire.program().isAlive() ? Optional.empty() : run.stateOf(cluster);
    }

    /// Handles the assignment of the partition: fences the previous owner and then reads (rule O1).
    public void takeOver() {
        int number = ++owning;
        fleet = null;
        bus = null;
        tryTakeOver(number);
    }

    private void tryTakeOver(int number) {
        if (number != owning || fleet != null) {
            return;
        }
        wire.ask(
                () -> new Takeover(wire.bus().takeOver(), wire.bus().decisions().end()), taken -> {
                    if (number == owning && fleet == null) {
                        begin(taken, number);
                    }
                });
        wire.program().after(MARKER_PATIENCE, () -> tryTakeOver(number));
    }

    private record Takeover(int epoch, int decisionsEnd) {}

    private void begin(Takeover taken, int number) {
        ServiceBus reading = new ServiceBus(
                wire,
                new ServiceBus.Start(
                        taken.decisionsEnd(),
                        mutations.has(Mutation.ANSWERS_OVERTAKE),
                        taken.epoch() % 2 == 0 ? Duration.ofMillis(3_600) : Duration.ZERO,
                        mutations.has(Mutation.SAMPLE_NOT_READ)),
                () -> lag,
                wallClock,
                this::ring);
        bus = reading;
        fleet = new FleetRun(
                new FailoverPolicy(rules),
                rules.suspicion(),
                new FleetRun.Ports(
                        reading,
                        new ServiceJournal(wire, taken.epoch(), () -> fenced(number)),
                        new Sender(number),
                        new NoMeters()),
                new FleetRun.Told(new RequestLedger(), new Explanations()));
        fleet.remember(recalled);
        recalled = List.of();
        lastTurn = wire.program().clock().nanos();
        pollAgain(number);
    }

    private void fenced(int number) {
        if (number == owning) {
            giveUp();
        }
    }

    /// Releases the partition, because another service owns it or this run has ended.
    public void giveUp() {
        owning++;
        fleet = null;
        bus = null;
    }

    /// Ends the current poll early, because records have arrived.
    private void ring() {
        int number = owning;
        int waiting = poll;
        wire.program().then(() -> turn(number, waiting));
    }

    /// Simulates a single thread: a poll starts after the previous turn, and ends when records arrive or it times
    /// out.
    private void pollAgain(int number) {
        int waiting = ++poll;
        waits = true;
        wire.program().after(POLL, () -> turn(number, waiting));
    }

    private void turn(int number, int waiting) {
        FleetRun run = fleet;
        ServiceBus reading = bus;
        if (number != owning || waiting != poll || !waits || run == null || reading == null) {
            return;
        }
        waits = false;
        List<Inbound> inbound = mutations.asRead(reading.poll(Duration.ZERO), viewOf(run));
        // the service may be suspended between reading and deciding
        wire.program().then(() -> decide(number, run, inbound));
    }

    private void decide(int number, FleetRun run, List<Inbound> inbound) {
        if (number != owning) {
            return;
        }
        long nanos = wire.program().clock().nanos();
        boolean stoodStill = nanos - lastTurn >= rules.lease().toNanos();
        lastTurn = nanos;
        if (stoodStill) {
            takeOver();
            return;
        }
        MonotonicTime moment = new MonotonicTime(nanos);
        ServiceBus reading = Objects.requireNonNull(bus);
        inbound.forEach(each -> run.read(asRead(run, each), reading.readAt(each, moment)));
        run.turn(new DecisionTime(moment, wallClock.get()));
        pollAgain(number);
    }

    private ClusterView viewOf(FleetRun run) {
        ClusterId cluster = wire.bus().cluster();
        return run.stateOf(cluster).map(ClusterState::view).orElseGet(() -> ClusterView.empty(cluster));
    }

    private Inbound asRead(FleetRun run, Inbound inbound) {
        return inbound instanceof Inbound.DecisionIn(int partition, Decision decision, Instant at)
                        && mutations.has(Mutation.NO_FIRST_WINS)
                ? new Inbound.DecisionIn(partition, mutations.asRead(decision, viewOf(run)), at)
                : inbound;
    }

    /// The topic IDs changed: the service starts a new run, and keeps only the views that it had read.
    public void logLost() {
        recalled = fleet == null ? recalled : fleet.views();
        giveUp();
    }

    /// Simulates `kill -9` and a restart.
    public void restart() {
        recalled = List.of();
        wire.program().kill();
        giveUp();
        wire.program().start();
    }

    private final class Sender implements MarkerSender {
        private final String writer;

        Sender(int number) {
            this.writer = name + "/" + wire.program().life() + "/" + number;
        }

        @Override
        public Marker next(ClusterId cluster) {
            return new Marker(cluster, writer, ++markers);
        }

        @Override
        public void send(int partition, Marker marker) {
            ServiceBus reading = bus;
            if (reading != null && mutations.has(Mutation.NO_BARRIER)) {
                reading.inject(marker);
                return;
            }
            wire.program()
                    .then(() -> wire.deliver(() -> wire.bus().heartbeats().append(marker), MARKER_PATIENCE, _ -> {}));
        }
    }

    private static final class NoMeters implements Meters {
        @Override
        public void decided(Duration latency) {}

        @Override
        public void dropped() {}
    }
}
