package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.kafka.SimulatedKafka;
import io.pgbaton.simulation.node.NodeDisk;
import io.pgbaton.simulation.runtime.SeededRandom;
import io.pgbaton.simulation.service.SimulatedService;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Injects faults and reverts each after its duration, or all of them when the faults end.
public final class Faults {

    private static final long MILLION = 1_000_000L;
    private static final List<String> INTERCEPTED_STEPS = List.of(
            "Fence", "Freeze", "Promise", "Alive", "Promote", "Accept", "Claim", "Arm", "Call", "Done", "Abandon",
            "Adopt", "Follow", "Rejoin", "Start");
    private static final List<Fault> BY_WEIGHT = byWeight();

    private final SimulatedCluster cluster;
    private final SeededRandom chance;
    private final Set<Fault> allowed;
    private final Map<String, Integer> injected = new TreeMap<>();
    private final List<Runnable> reverts = new ArrayList<>();

    public Faults(SimulatedCluster cluster, Collection<Fault> allowed) {
        this.cluster = cluster;
        this.chance = cluster.chance();
        this.allowed = Set.copyOf(allowed);
    }

    private static List<Fault> byWeight() {
        List<Fault> all = new ArrayList<>();
        for (Fault fault : Fault.values()) {
            for (int each = 0; each < fault.weight(); each++) {
                all.add(fault);
            }
        }
        return List.copyOf(all);
    }

    void count(Enum<?> kind) {
        injected.merge(kind.name(), 1, Integer::sum);
    }

    public Map<String, Integer> injected() {
        return injected;
    }

    /// Injects one allowed fault with a random target and duration.
    public void injectOne() {
        Fault fault = chance.of(BY_WEIGHT);
        for (int tries = 0; tries < 50 && !allowed.contains(fault); tries++) {
            fault = chance.of(BY_WEIGHT);
        }
        SimulatedHost host =
                chance.percent(50) ? cluster.view().primary().map(cluster::host).orElseGet(this::anyHost) : anyHost();
        SimulatedService service = chance.of(cluster.services().members());
        if (allowed.contains(fault)) {
            count(fault);
            inject(fault, host, service);
        }
    }

    private SimulatedHost anyHost() {
        return chance.of(List.copyOf(cluster.hosts()));
    }

    /// Returns a duration that is often shorter than a lease and sometimes much longer.
    private long randomDuration() {
        return chance.percent(50) ? chance.millis(20, 3_500) : chance.millis(1_000, 15_000);
    }

    private void inject(Fault fault, SimulatedHost host, SimulatedService service) {
        long time = randomDuration();
        cluster.trace(fault + " " + host.address() + " " + service.name() + " for " + time / MILLION + " ms");
        switch (fault) {
            case POSTMASTER_KILLED -> host.server().killPostmaster();
            case SERVER_KILLED -> host.server().kill();
            case SERVER_STOPPED -> stop(host.server().program(), time);
            case AGENT_KILLED -> host.agent().program().kill();
            case AGENT_STOPPED -> stop(host.agent().program(), time);
            case GUARD_KILLED -> killGuard(host);
            // the guard runs within its margin whenever its server runs
            case GUARD_STOPPED -> stop(host.guard().program(), Math.min(time, 200 * MILLION));
            case HOST_LOST -> loseHost(host, time);
            case HOST_STANDS -> suspendHost(host, time);
            case NODE_CUT_OFF -> {
                cluster.isolate(host.node());
                undo(time, () -> cluster.heal(host.node()));
            }
            case BUS_CUT_OFF -> cutSome(host.address(), List.of(SimulatedKafka.ADDRESS), time);
            case PEERS_CUT_OFF -> cutSome(host.address(), otherHosts(host), time);
            case LINK_CUT -> cutLink(time);
            case LINK_SLOW -> slowLink(host, time);
            case SERVICE_LAGS -> slow(SimulatedKafka.ADDRESS, service.name(), chance.millis(200, 6_000), time);
            case AMBUSH -> interceptStep();
            case NETWORK_DISTURBED -> {
                cluster.network().degrade((int) chance.between(1, 25), chance.millis(5, 400));
                undo(time, () -> cluster.network().degrade(0, 0));
            }
            case DISK_SLOW -> {
                host.disk().writeLatency = chance.millis(20, 900);
                undo(time, () -> host.disk().writeLatency = MILLION);
            }
            case DISK_FULL -> {
                full(host, true);
                undo(time, () -> full(host, false));
            }
            case BUS_AWAY -> {
                cluster.kafka().up(false);
                undo(time, () -> cluster.kafka().up(true));
            }
            case READERS_HELD -> cluster.kafka().holdReaders(Math.min(time, 6_000 * MILLION));
            case SERVICE_KILLED -> killService(service);
            case SERVICE_STANDS -> {
                service.link().program().hostSuspended(true);
                undo(time, () -> service.link().program().hostSuspended(false));
            }
            case SERVICE_CUT_OFF -> {
                cut(service.name(), SimulatedKafka.ADDRESS, time);
                cut(SimulatedKafka.ADDRESS, service.name(), time);
            }
            case SWITCHOVER -> cluster.submit(new Request.Switchover(chance.percent(50) ? null : host.node()));
            case STARTED_BY_HAND -> {
                if (host.isPowered() && !host.server().files().isRebuildIncomplete) {
                    host.server().start();
                }
            }
            case PROMOTED_BY_HAND -> promoteManually(host);
            case BACKUP_RESTORED -> undo(time, new DataDirectories(cluster).backup(host));
            case DISK_REVERTED -> undo(time, new DataDirectories(cluster).snapshot(host));
            case BACKUP_TAKEN -> host.disk().backup = host.server().files().copy();
            case HOOK_FAILS -> {
                host.disk().prePromoteSucceeds = false;
                undo(3 * time, () -> host.disk().prePromoteSucceeds = null);
            }
            case REWIND_IDLE -> {
                host.disk().noOpRewind = true;
                undo(10 * time, () -> host.disk().noOpRewind = false);
            }
            case LOG_RECYCLED -> host.server().recycle();
            case SECOND_AGENT -> startDuplicateAgent(host, time);
            case STATE_LOST -> loseState(host, chance.of(List.of(NodeDisk.Loss.values())));
            case STATE_OLDER -> restoreState(host, time);
            case MISPLACED_RECORDS -> {
                boolean[] stopped = {false};
                copyMisplaced(cluster, stopped);
                undo(time, () -> stopped[0] = true);
            }
            case STRANGER_WRITES -> {
                boolean[] stopped = {false};
                startUnauthorizedWriter(cluster, stopped);
                undo(time, () -> stopped[0] = true);
            }
            case REPLAY_BLOCKED -> {
                host.server().replay().block(true);
                undo(time, () -> host.server().replay().block(false));
            }
            case HOST_SHUT_DOWN -> shutDown(host, chance.millis(500, 5_000), time);
            case REBOOT_WITHOUT_KAFKA -> {
                correlated().stallKafka(time + chance.millis(4_000, 20_000));
                shutDown(host, chance.millis(500, 3_000), time);
            }
            case POLICY_CHANGED ->
                setPolicy(Map.of(
                        "lease",
                        chance.of(List.of("2s", "3s", "8s", "15s")),
                        "on_crash",
                        chance.of(List.of("failover", "restart"))));
            case WITNESS_LOST -> correlated().loseWitness(time);
            case ZONE_LOST -> correlated().loseZone(host, service, time);
            case HOST_AND_SERVICE_LOST -> correlated().loseHostAndServices(host, 3 * time);
            case POWER_LOST -> correlated().losePower(3 * time);
            case KAFKA_DATA_LOST -> correlated().loseKafkaData(time, chance.percent(50));
        }
    }

    private CorrelatedFaults correlated() {
        return new CorrelatedFaults(cluster, this);
    }

    void undo(long time, Runnable action) {
        boolean[] done = {false};
        Runnable once = () -> {
            if (!done[0]) {
                done[0] = true;
                action.run();
            }
        };
        reverts.add(once);
        cluster.scheduler().after(time, once);
    }

    /// Rule D2: starts a copy of an agent, with or without a running server.
    private void startDuplicateAgent(SimulatedHost host, long time) {
        DuplicateAgent duplicate = chance.percent(50)
                ? DuplicateAgent.fenced(cluster.scheduler(), cluster.kafka(), host.node())
                : new DuplicateAgent(
                        cluster.scheduler(),
                        cluster.kafka(),
                        host.node(),
                        ServerState.RUNNING,
                        chance.percent(50) ? Role.PRIMARY : Role.STANDBY);
        duplicate.sendHeartbeats(Long.MAX_VALUE);
        undo(time, duplicate::stop);
    }

    /// Rule D2: restarts the agent as a new installation with the same server.
    void loseState(SimulatedHost host, NodeDisk.Loss loss) {
        host.agent().program().kill();
        host.disk().lose(loss, "after-" + cluster.scheduler().now());
    }

    /// Restarts the agent later with an outdated copy of its state directory.
    private void restoreState(SimulatedHost host, long time) {
        NodeDisk.Snapshot kept = host.disk().copy();
        undo(time, () -> {
            host.agent().program().kill();
            host.disk().restore(kept);
            cluster.invariants().stateOutdated(host.node());
        });
    }

    /// Rule D1: copies records to wrong places until `stopped` is set.
    static void copyMisplaced(SimulatedCluster cluster, boolean[] stopped) {
        boolean everywhere = cluster.settings().mutations().contains(Mutation.ANY_PLACE);
        repeat(cluster, cluster.kafka().misplacedCopier(everywhere), stopped);
    }

    /// Rule D3: writes forged and replayed records until `stopped` is set.
    static void startUnauthorizedWriter(SimulatedCluster cluster, boolean[] stopped) {
        repeat(cluster, new UnauthorizedWriter(cluster)::write, stopped);
    }

    private static void repeat(SimulatedCluster cluster, Runnable action, boolean[] stopped) {
        if (!stopped[0]) {
            action.run();
            cluster.scheduler().after(300 * MILLION, () -> repeat(cluster, action, stopped));
        }
    }

    private static void full(SimulatedHost host, boolean now) {
        host.disk().full = now;
        host.server().diskFull(now);
    }

    private void stop(io.pgbaton.simulation.runtime.Program program, long time) {
        program.stop();
        undo(time, program::resume);
    }

    private void killGuard(SimulatedHost host) {
        if (host.isPowered() && !host.isSuspended()) {
            host.killGuard();
        }
    }

    /// Shuts the host down cleanly after a `handover` period, and boots it `time` later.
    void shutDown(SimulatedHost host, long handover, long time) {
        if (!host.isPowered() || host.isSuspended()) {
            return;
        }
        host.agent().announceStop();
        undo(handover, () -> {
            if (host.server().isUp() && host.server().program().isRunning()) {
                host.server().stopCleanly();
            }
        });
        undo(handover + 200 * MILLION, host::powerOff);
        undo(handover + 200 * MILLION + time, host::boot);
    }

    public void setPolicy(Map<String, String> values) {
        Operation operation = new Operation(
                new RequestId("policy" + cluster.scheduler().now()),
                "alice",
                cluster.wallClock(),
                new OperationAction.SetPolicy(values, List.of()),
                1,
                1,
                null);
        cluster.submit(
                new Request.StartOperation(operation, List.of(cluster.view().cluster())));
    }

    void loseHost(SimulatedHost host, long time) {
        if (host.isPowered()) {
            host.powerOff();
            undo(time, host::boot);
        }
    }

    /// S1 does not cover a resumed host until its guard has had time to react.
    private void suspendHost(SimulatedHost host, long time) {
        host.setSuspended(true);
        undo(time, () -> {
            cluster.invariants()
                    .excuse(
                            host.node(),
                            cluster.scheduler().now()
                                    + cluster.settings().leaseRules().killBefore() * MILLION);
            host.setSuspended(false);
        });
    }

    private void cutLink(long time) {
        List<String> addresses = cluster.addresses().toList();
        cut(chance.of(addresses), chance.of(addresses), time);
    }

    private List<String> otherHosts(SimulatedHost host) {
        return cluster.hosts().stream()
                .map(SimulatedHost::address)
                .filter(address -> !address.equals(host.address()))
                .toList();
    }

    /// Cuts both directions until the network is healed.
    void cutFromPeers(SimulatedHost host) {
        cutBoth(host, otherHosts(host));
    }

    void cutFromKafka(SimulatedHost host) {
        cutBoth(host, List.of(SimulatedKafka.ADDRESS));
    }

    private void cutBoth(SimulatedHost host, List<String> others) {
        others.forEach(other -> {
            cluster.network().cut(host.address(), other);
            cluster.network().cut(other, host.address());
        });
    }

    /// Cuts one or both directions.
    private void cutSome(String address, List<String> others, long time) {
        int ways = (int) chance.between(0, 3);
        for (String other : others) {
            if (ways != 1) {
                cut(address, other, time);
            }
            if (ways != 2) {
                cut(other, address, time);
            }
        }
    }

    private void slowLink(SimulatedHost host, long time) {
        long by = chance.millis(100, 5_000);
        if (chance.percent(60)) {
            boolean out = chance.percent(50);
            slow(
                    out ? host.address() : SimulatedKafka.ADDRESS,
                    out ? SimulatedKafka.ADDRESS : host.address(),
                    by,
                    time);
        } else {
            List<String> addresses = cluster.addresses().toList();
            slow(chance.of(addresses), chance.of(addresses), by, time);
        }
    }

    private void slow(String from, String to, long by, long time) {
        cluster.network().slow(from, to, by);
        undo(time, () -> cluster.network().slow(from, to, 0));
    }

    /// Injects a fault after an agent has chosen a certain step and before it executes the step.
    private void interceptStep() {
        String awaited = chance.of(INTERCEPTED_STEPS);
        int after = (int) chance.between(0, 2);
        int[] seen = {0};
        cluster.invariants().stepHook((node, step) -> {
            if (step.getClass().getSimpleName().equals(awaited) && seen[0]++ == after) {
                strike(cluster.host(node));
            }
        });
    }

    private void strike(SimulatedHost host) {
        long time = randomDuration();
        int how = (int) chance.between(0, 9);
        cluster.trace("intercepted a step on " + host.address() + " " + how + " for " + time / MILLION + " ms");
        switch (how) {
            case 0, 1, 2, 3 -> stop(host.agent().program(), time);
            case 4 -> host.agent().program().kill();
            case 5 ->
                inject(Fault.NODE_CUT_OFF, host, chance.of(cluster.services().members()));
            case 6 ->
                inject(Fault.BUS_CUT_OFF, host, chance.of(cluster.services().members()));
            case 7 -> stop(host.server().program(), time);
            case 8 -> host.server().killPostmaster();
            default -> loseHost(host, time);
        }
    }

    void cut(String from, String to, long time) {
        cluster.network().cut(from, to);
        undo(time, () -> cluster.network().restore(from, to));
    }

    private void killService(SimulatedService service) {
        service.restart();
        cluster.services().start(service);
    }

    /// Calls `pg_promote` manually. The guard stops the server within one poll after it becomes writable.
    private void promoteManually(SimulatedHost host) {
        if (host.server().isUp() && host.server().inRecovery()) {
            cluster.invariants()
                    .promotedManually(host.node(), host.server().program().incarnation());
            host.server().promote(host.server().program().incarnation());
        }
    }

    /// Reverts all faults.
    public void end() {
        cluster.trace("faults end");
        cluster.invariants().stepHook((_, _) -> {});
        List.copyOf(reverts).forEach(Runnable::run);
        cluster.network().heal();
        cluster.kafka().up(true);
    }
}
