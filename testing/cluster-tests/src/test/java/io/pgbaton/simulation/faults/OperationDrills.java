package io.pgbaton.simulation.faults;

import io.pgbaton.agent.decide.Move;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationControl.Status;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.Violation;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The drills for operations and the standby site (rules P1 to P6).
final class OperationDrills {

    private static final Duration LONG = Duration.ofMinutes(15);

    private final SimulatedCluster cluster;
    private final SimulatedHost primary;
    private final List<SimulatedHost> west;
    private int operations;

    OperationDrills(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.primary = cluster.host(cluster.primary());
        this.west =
                cluster.hosts().stream().skip((cluster.hosts().size() + 1) / 2).toList();
    }

    /// A service is killed after about every second view. Each server must restart exactly once.
    void restartAcrossTakeovers() {
        Map<NodeId, Integer> restarts = new HashMap<>();
        cluster.invariants().stepHook((node, step) -> {
            if (step instanceof Move.Serve || step instanceof Move.Fence) {
                require(restarts.merge(node, 1, Integer::sum) == 1, "P3: " + node + " was restarted twice");
                require(cluster.hosts().stream().allMatch(host -> host.server().isUp()), "P3: two servers are down");
            }
        });
        Status status = withFaults(new OperationAction.Restart(null), Set.of(Fault.SERVICE_KILLED), 50);
        require(status == Status.DONE && restarts.size() == cluster.hosts().size(), "P3: the restart is incomplete");
        requireNoLoss();
    }

    /// The window is open for one minute, and may close before the last step.
    void restartInWindow() {
        Instant opening = cluster.wallClock().plus(Duration.ofMinutes(2)).truncatedTo(ChronoUnit.MINUTES);
        LocalTime from = LocalTime.ofInstant(opening, ZoneOffset.UTC);
        complete(new OperationAction.SetPolicy(
                Map.of("maintenance_window", from + "-" + from.plusMinutes(1) + " UTC"), List.of()));
        Operation operation = new Operation(
                new RequestId("patch"), "alice", cluster.wallClock(), new OperationAction.Restart(null), 1, 1, null);
        cluster.submit(
                new Request.StartOperation(operation, List.of(cluster.view().cluster())));
        run(10_000, 30_000);
        Faults faults = new Faults(cluster, Set.of(Fault.SERVICE_KILLED));
        faults.injectOne();
        run(1_000, 5_000);
        faults.end();
        require(task().stage() == OperationTask.Stage.WAITING, "P8: the restart did not wait for its window");
        Set<NodeId> restarted = new HashSet<>();
        cluster.invariants().stepHook((node, step) -> {
            if (step instanceof Move.Serve || step instanceof Move.Fence) {
                require(restarted.add(node), "P3: " + node + " was restarted twice");
                require(
                        cluster.wallClock().truncatedTo(ChronoUnit.MINUTES).equals(opening),
                        "P8: " + node + " was restarted outside its window");
            }
        });
        cluster.runUntil(_ -> cluster.wallClock().isAfter(opening.plus(Duration.ofMinutes(2))), LONG);
        require(!restarted.isEmpty() && status() != Status.FAILED, "P8: the window was not used");
        requireNoLoss();
        cluster.invariants().stepHook((_, _) -> {});
        cluster.submit(new Request.ControlOperation(operation, OperationControl.Signal.CANCEL));
        cluster.runUntil(_ -> status().hasEnded(), LONG);
    }

    /// Any fault can follow any step. An operation may fail, but it must not get stuck or break an invariant.
    void faultsDuringOperations() {
        // the random walks also avoid combining these with the loss of Kafka's data
        Set<Fault> faults = EnumSet.complementOf(
                cluster.chance().percent(50)
                        ? EnumSet.of(Fault.KAFKA_DATA_LOST)
                        : EnumSet.of(Fault.STATE_LOST, Fault.STATE_OLDER, Fault.STRANGER_WRITES));
        // a second operation would replace the one that this drill follows
        faults.remove(Fault.POLICY_CHANGED);
        OperationAction action = cluster.chance()
                .of(List.of(
                        new OperationAction.Restart(null),
                        new OperationAction.Drill(),
                        new OperationAction.Configure(Map.of("work_mem", "8MB"), List.of(), null),
                        new OperationAction.Evacuate(new Place(null, primary.address())),
                        new OperationAction.SwitchSite("west")));
        if (action instanceof OperationAction.SwitchSite && !defineSite()) {
            return;
        }
        if (withFaults(action, faults, 25) == Status.FAILED) {
            cluster.submit(new Request.ControlOperation(task().operation(), OperationControl.Signal.CANCEL));
            cluster.runUntil(_ -> status() == Status.CANCELLED, LONG);
        }
        if (!cluster.isHalted()) {
            complete(
                    action instanceof OperationAction.SwitchSite
                            ? new OperationAction.DefineSite(List.of())
                            : new OperationAction.Restore(null));
        }
    }

    /// Neither target is synchronous until the drill prefers it (rule P3).
    void drillWithPriorities() {
        complete(new OperationAction.SetPolicy(Map.of("synchronous_selection", "priority"), List.of()));
        cluster.submit(new Request.TagNode(west.getLast().node(), Map.of("sync_priority", "2"), List.of()));
        run(8_000, 10_000);
        drillAcrossTakeovers();
    }

    void drillAcrossTakeovers() {
        cluster.hosts().forEach(host -> host.disk().cleanShutdownPercent = 100);
        Status status = withFaults(new OperationAction.Drill(), Set.of(Fault.SERVICE_KILLED), 50);
        require(
                status == Status.DONE
                        && managed().drill() != null
                        && primary.server().isWritable(),
                "P3: the drill did not return");
        requireNoLoss();
    }

    /// A tag moves the only synchronous standby to a lagging node just before the primary is lost (rule F5).
    void lostAfterPriorityChange() {
        complete(new OperationAction.SetPolicy(Map.of("synchronous_selection", "priority"), List.of()));
        run(8_000, 10_000);
        SimulatedHost late = west.getLast();
        cluster.network()
                .slow(primary.address(), late.address(), cluster.chance().millis(1_000, 2_000));
        run(500, 1_000);
        cluster.submit(new Request.TagNode(late.node(), Map.of("sync_priority", "2"), List.of()));
        run(0, 1_500);
        primary.powerOff();
        run(6_000, 9_000);
        cluster.network().heal();
        primary.boot();
    }

    void lostAfterEvacuation() {
        complete(new OperationAction.Evacuate(new Place(null, primary.address())));
        requireNoLoss();
        run(0, 12_000);
        SimulatedHost successor = cluster.host(cluster.primary());
        successor.powerOff();
        require(
                !cluster.reaches(_ -> primary.server().isWritable(), Duration.ofSeconds(45)),
                "P4: an evacuated node was promoted");
        successor.boot();
        complete(new OperationAction.Restore(null));
    }

    void siteSwitched() {
        if (!defineSite()) {
            return;
        }
        if (isRefused(new OperationAction.SwitchSite("west"), west.size())) {
            complete(new OperationAction.DefineSite(List.of()));
            return;
        }
        complete(new OperationAction.SwitchSite("west"));
        require(isWestWritable(), "P5: the primary did not move");
        run(0, 40_000);
        complete(new OperationAction.SwitchSite("default"));
        require(!isWestWritable(), "P5: the primary did not move back");
        requireNoLoss();
        complete(new OperationAction.DefineSite(List.of()));
    }

    /// The first site keeps running without Kafka, and an operator tries to promote the second.
    void siteCutOff() {
        if (!defineSite()) {
            return;
        }
        List<String> inside = east().map(SimulatedHost::address).toList();
        cluster.addresses()
                .filter(address -> !inside.contains(address))
                .forEach(outside -> inside.forEach(address -> {
                    cluster.network().cut(address, outside);
                    cluster.network().cut(outside, address);
                }));
        run(8_000, 10_000);
        cluster.submit(new Request.AcceptLoss(west.getFirst().node()));
        run(40_000, 45_000);
        cluster.network().heal();
        complete(new OperationAction.DefineSite(List.of()));
    }

    void siteLost() {
        if (!defineSite()) {
            return;
        }
        east().forEach(SimulatedHost::powerOff);
        require(
                !cluster.reaches(_ -> isWestWritable(), Duration.ofSeconds(45)),
                "P5: the standby site was promoted automatically");
        if (cluster.chance().percent(50)) {
            new CorrelatedFaults(cluster, new Faults(cluster, List.of())).loseKafkaData(1_000_000_000L, true);
            run(20_000, 25_000);
        }
        cluster.submit(new Request.AcceptLoss(null, true));
        cluster.runUntil(_ -> isWestWritable(), Duration.ofSeconds(30));
        run(2_000, 10_000);
        east().forEach(SimulatedHost::boot);
        run(20_000, 25_000);
        require(isWestWritable(), "P6: the first site took the primary role back");
        complete(new OperationAction.DefineSite(List.of()));
    }

    private boolean defineSite() {
        for (SimulatedHost host : west) {
            NodeProfile old = host.disk().configured;
            host.disk().configured = new NodeProfile(
                    old.name(), old.kind(), new NodeProfile.Election(100, "west", true), old.address(), old.software());
        }
        run(12_000, 13_000);
        OperationAction action = new OperationAction.DefineSite(List.of("west"));
        if (isRefused(action, east().count())) {
            return false;
        }
        complete(action);
        run(20_000, 25_000);
        return true;
    }

    /// In strict mode, an action that leaves fewer than two `servers` at the active site must fail.
    private boolean isRefused(OperationAction action, long servers) {
        if (servers > 1
                || cluster.settings().options().synchronous().defaultRule().mode() != SynchronousRules.Mode.STRICT) {
            return false;
        }
        require(withFaults(action, Set.of(), 0) == Status.FAILED, "P5: strict commits depend on the other site");
        cluster.submit(new Request.ControlOperation(task().operation(), OperationControl.Signal.CANCEL));
        cluster.runUntil(_ -> status() == Status.CANCELLED, LONG);
        return true;
    }

    private Stream<SimulatedHost> east() {
        return cluster.hosts().stream().filter(host -> !west.contains(host));
    }

    private boolean isWestWritable() {
        return west.stream().anyMatch(host -> host.server().isWritable());
    }

    private void complete(OperationAction action) {
        require(withFaults(action, Set.of(), 0) == Status.DONE, "P1: " + action.describe() + " did not complete");
    }

    /// Runs an operation, with a fault after `percent` of the views that it writes or waits for.
    private Status withFaults(OperationAction action, Set<Fault> kinds, int percent) {
        Faults faults = new Faults(cluster, kinds);
        Operation operation =
                new Operation(new RequestId("op" + ++operations), "alice", cluster.wallClock(), action, 1, 1, null);
        cluster.submit(
                new Request.StartOperation(operation, List.of(cluster.view().cluster())));
        cluster.runUntil(_ -> managed().task() != null && task().operation().equals(operation), LONG);
        for (int views = 0; views < 30 && !hasStopped(); views++) {
            long version = cluster.view().version();
            if (cluster.chance().percent(percent)) {
                run(0, 30);
                faults.injectOne();
            }
            cluster.reaches(_ -> cluster.view().version() != version, Duration.ofSeconds(60));
        }
        if (percent > 0) {
            faults.end();
            run(45_000, 50_000);
        }
        cluster.runUntil(_ -> hasStopped(), LONG);
        return status();
    }

    private boolean hasStopped() {
        return status().hasEnded() || status() == Status.FAILED;
    }

    /// A view that is restored after the loss of Kafka's data can predate the operation.
    private Status status() {
        return Optional.ofNullable(managed().control())
                .map(OperationControl::status)
                .orElse(Status.REFUSED);
    }

    private OperationTask task() {
        return Objects.requireNonNull(managed().task());
    }

    private ManagedState managed() {
        return cluster.view().policy().managedState();
    }

    private void requireNoLoss() {
        require(cluster.invariants().lostCommits() == 0, "P3: an operation lost commits");
    }

    private void require(boolean condition, String violation) {
        if (!condition) {
            throw new Violation(violation + ": " + task().message() + "; " + cluster.condition());
        }
    }

    private void run(long minMillis, long maxMillis) {
        cluster.run(Duration.ofNanos(cluster.chance().millis(minMillis, maxMillis)));
    }
}
