package io.pgbaton.fleet.chaos.soak;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.chaos.scenario.Administrator;
import io.pgbaton.fleet.hosts.NetworkHost;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.postgres.PostgresProcesses;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.FleetComponent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// Performs the steps of one round on the testbed. Closing it ends all faults.
final class SoakInjector implements AutoCloseable {

    private static final Duration REPLAY_PAUSE = Duration.ofMillis(400);
    private static final Duration FAILOVER_PAUSE = Duration.ofSeconds(5);
    private static final Duration RESTORE_TIMEOUT = Duration.ofMinutes(3);

    private static final String WAL_BURST =
            "SELECT count(pg_logical_emit_message(true, 'soak', repeat('x', 1048576))) FROM generate_series(1, 48)";

    private static final String LARGE_INSERT = """
            LOCK soak_bulk, soak_values, writes, probe IN SHARE MODE;
            INSERT INTO soak_bulk SELECT repeat('x', 1800) || pg_sleep(0.001) FROM generate_series(1, 10000)
            """;

    private final Testbed testbed;
    private final PgbenchDatabase database;
    private final SoakDryRuns commands;
    private final SoakClients clients;
    private final SoakBackup backup;
    private final SoakDisks disks;
    private final Administrator admin;
    private final NodePlan primary;
    private final Set<String> undoCommands = new LinkedHashSet<>();
    private final List<Thread> throttles = new ArrayList<>();
    private final Set<NodePlan> expectedClones = new HashSet<>();
    private final Set<NodePlan> poweredOff = new HashSet<>();
    private boolean slowArchive;
    private volatile boolean closed;

    SoakInjector(Testbed testbed, SoakDryRuns commands, SoakClients clients, SoakBackup backup, NodePlan primary) {
        this.testbed = testbed;
        this.database = new PgbenchDatabase(testbed.fleet());
        this.commands = commands;
        this.clients = clients;
        this.backup = backup;
        this.disks = new SoakDisks(testbed.hosts());
        this.admin = new Administrator(testbed);
        this.primary = primary;
    }

    NodePlan nodeOf(SoakStep step) {
        return switch (step.target()) {
            case PRIMARY, CLUSTER -> primary;
            case STANDBY_A -> database.standbysOf(primary).getFirst();
            case STANDBY_B -> database.standbysOf(primary).getLast();
            case LATEST_PRIMARY -> clients.latestPrimary();
        };
    }

    /// Performs `step` and waits for its time. Throws a [FleetException] if an earlier fault makes it impossible.
    void perform(SoakStep step, NodePlan node) {
        SoakAction action = step.action();
        if (action.category() == SoakAction.Category.FAULT
                && step.target() != SoakStep.Target.CLUSTER
                && poweredOff.contains(node)) {
            throw new FleetException(node.label() + " has no power");
        }
        start(action, node);
        if (action.category() == SoakAction.Category.FAULT) {
            noteRewinds();
        }
        Deadline.in(Duration.ofMillis(step.millis()))
                .await(() -> action == SoakAction.AWAIT_SUCCESSOR_OF
                        && !clients.latestPrimary().equals(node));
    }

    private void start(SoakAction action, NodePlan node) {
        NodeId id = new NodeId(node.number());
        switch (action) {
            case POWER_OFF -> {
                testbed.powerOff(node);
                poweredOff.add(node);
                disks.losePower(node);
            }
            case SHUT_DOWN -> {
                admin.shutDown(node);
                poweredOff.add(node);
                testbed.hosts().disk(node).sync();
            }
            case POWER_ON -> {
                testbed.powerOn(node);
                poweredOff.remove(node);
            }
            case KILL_POSTMASTER -> testbed.host(node).kill(FaultTarget.POSTMASTER);
            case KILL_CHECKPOINTER -> signal(Signal.KILL, node, "checkpointer");
            case FREEZE_SERVER -> testbed.host(node).hang(FaultTarget.POSTGRES);
            case KILL_AGENT -> testbed.host(node).kill(FaultTarget.AGENT);
            case KILL_SERVICE -> {
                testbed.service().kill();
                testbed.await("the failover service to restart", testbed.service()::start);
            }
            case KILL_KAFKA -> testbed.brokers().forEach(FleetComponent::kill);
            case FREEZE_KAFKA -> testbed.brokers().forEach(FleetComponent::hang);
            case ISOLATE ->
                cut(
                        node,
                        Stream.concat(testbed.nodeHosts().stream(), testbed.brokerHosts().stream())
                                .toList());
            case CUT_FROM_KAFKA -> cut(node, testbed.brokerHosts());
            case CUT_FROM_NODES -> cut(node, testbed.nodeHosts());
            case STALL_STREAM ->
                signal(Signal.STOP, primary, "walsender " + Secrets.SUPERUSER + " " + node.host() + "(");
            case STALL_REPLAY -> signal(Signal.STOP, node, "startup");
            case SLOW_REPLAY -> throttles.add(Thread.ofPlatform().daemon().start(() -> throttleReplay(node)));
            case SLOW_ARCHIVE -> slowArchive(node);
            case SWITCH_OVER_TO -> commands.submit(new Request.Switchover(id));
            case RESTART -> commands.submit(new Request.ServeNode(id, ServiceAction.RESTART));
            case REJOIN -> commands.submit(new Request.RejoinNode(id));
            case ACKNOWLEDGE -> commands.submit(new Request.Acknowledge());
            case PAUSE ->
                commands.submit(new Request.Pause("soak", Instant.now().plus(FAILOVER_PAUSE)));
            case REINIT -> reinitialize(node);
            case TAG_NOSYNC -> {
                String tag = "node tag --cluster " + testbed.name() + " --node-id " + id;
                admin.run(tag + " nosync=true");
                undoCommands.add(tag + " --remove nosync");
            }
            case SET_LONGER_LEASE -> setPolicy("lease=6s");
            case SET_RESTART_ON_CRASH -> setPolicy("on_crash=restart");
            case SET_STRICT_MODE -> setPolicy("synchronous_mode=strict");
            case SET_PRIORITY_SELECTION -> setPolicy("synchronous_selection=priority");
            case BACK_UP -> backup.take(database, node);
            case CHECKPOINT -> database.checkpoint(node);
            case WAL_BURST -> database.execute(node, "SET synchronous_commit = local", WAL_BURST);
            case LARGE_INSERT -> Thread.ofPlatform().daemon().start(() -> insertUntilHostIsLost(node));
            case AWAIT_SUCCESSOR_OF -> {}
        }
    }

    /// Returns the nodes that were reinitialized, or were being rewound when a fault occurred. Only a clone repairs a
    /// partial rewind.
    Set<NodePlan> expectedClones() {
        return expectedClones;
    }

    @Override
    public void close() {
        closed = true;
        testbed.await("replay throttling to end", () -> throttles.stream().noneMatch(Thread::isAlive));
        TestDirectories.delete(slowArchiveMarker());
        testbed.restore();
    }

    /// Reverts the round's settings. Every server must be running.
    void resetSettings() {
        undoCommands.forEach(admin::run);
        backup.discard();
        if (slowArchive) {
            database.cluster()
                    .nodes()
                    .forEach(node ->
                            database.execute(node, "ALTER SYSTEM RESET restore_command", "SELECT pg_reload_conf()"));
        }
    }

    private void setPolicy(String assignment) {
        admin.run("cluster policy set " + testbed.name() + " " + assignment);
        undoCommands.add("cluster policy reset " + testbed.name());
    }

    private void reinitialize(NodePlan node) {
        List<Object> before = disks.identity(node).orElseThrow();
        expectedClones.add(node);
        commands.submit(new Request.CloneStandby(new NodeId(node.number()), null, CloneOptions.NONE.replacing(true)));
        testbed.check(
                Deadline.in(RESTORE_TIMEOUT)
                        .await(() -> !disks.identity(node).orElse(before).equals(before)),
                node.label() + " was not reinitialized, although no fault was active");
    }

    private void noteRewinds() {
        for (NodePlan node : database.cluster().nodes()) {
            try {
                if (Files.readString(testbed.fleet().folder().agentState(node).resolve("rebuilding"))
                        .startsWith("rewind")) {
                    expectedClones.add(node);
                }
            } catch (IOException e) {
                // The marker exists only during a rewind or clone.
            }
        }
    }

    /// The marker lets the fault end while the server does not accept connections.
    private void slowArchive(NodePlan node) {
        slowArchive = true;
        Path marker = TestDirectories.create(slowArchiveMarker());
        database.execute(
                node,
                "ALTER SYSTEM SET restore_command = 'test -e \"" + marker + "\" && sleep 1.5; false'",
                "SELECT pg_reload_conf()");
    }

    private Path slowArchiveMarker() {
        return testbed.fleet().folder().root().resolve("slow-archive");
    }

    private void throttleReplay(NodePlan node) {
        while (!closed) {
            List<Long> startup = processes(node, "startup");
            Signal.CONT.sendTo(startup);
            Signal.STOP.sendTo(startup);
            LockSupport.parkNanos(REPLAY_PAUSE.toNanos());
        }
    }

    private void insertUntilHostIsLost(NodePlan node) {
        try {
            database.execute(node, "BEGIN", LARGE_INSERT);
        } catch (FleetException e) {
            // The next step powers the host off.
        }
    }

    private void cut(NodePlan node, List<NetworkHost> others) {
        testbed.partitions().between(testbed.netHost(node), others);
    }

    private void signal(Signal signal, NodePlan node, String title) {
        List<Long> pids = processes(node, title);
        if (pids.isEmpty()) {
            throw new FleetException(node.label() + " has no process \"" + title + "\"");
        }
        signal.sendTo(pids);
    }

    private List<Long> processes(NodePlan node, String title) {
        return new PostgresProcesses(testbed.fleet().folder().dataDirectory(node)).withTitle(": " + title);
    }
}
