package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.FleetNeed;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Host;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Events that PostgreSQL survives without pgbaton, and must therefore survive with it.
final class RoutineScenarios {

    private static final Duration LONGER_THAN_LEASE = Duration.ofSeconds(5);

    private RoutineScenarios() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario(
                        0,
                        "rolling-reboot",
                        "the primary's host is rebooted, and then its successor's",
                        twoHandovers(Expectation.Loss.NONE),
                        RoutineScenarios::rollingReboot),
                new Scenario(
                        0,
                        "second-host-lost",
                        "the new primary's host is lost soon after a failover",
                        twoHandovers(Expectation.Loss.UNRECEIVED),
                        RoutineScenarios::secondHostLost),
                new Scenario(
                        0,
                        "paused-restart",
                        "the primary's agent is restarted during a pause",
                        Expectation.noFailover(Duration.ZERO),
                        RoutineScenarios::pausedRestart),
                new Scenario(
                        "agent-trouble",
                        "the primary's agent is killed, and then frozen for 5 s",
                        RoutineScenarios::agentTrouble),
                new Scenario(
                        0,
                        "busy-reload",
                        "the primary's agent is reloaded at a load of 15 per core",
                        Expectation.DELAYED,
                        RoutineScenarios::busyReload),
                new Scenario(
                                0,
                                "snapshot-freeze",
                                "the primary's file system is frozen for 3 s, and then for 7 s",
                                Expectation.DELAYED,
                                RoutineScenarios::snapshotFreeze)
                        .needing(FleetNeed.DISKS));
    }

    static Scenario saturation() {
        return new Scenario(
                0,
                "saturation",
                "the CPUs and the disk are saturated for 20 minutes",
                Expectation.DELAYED,
                RoutineScenarios::saturate);
    }

    private static Expectation twoHandovers(Expectation.Loss loss) {
        return new Expectation(Expectation.Handovers.TWO, loss, Duration.ZERO, Duration.ZERO);
    }

    private static void rollingReboot(Testbed testbed) {
        Administrator admin = new Administrator(testbed);
        Optional<ClusterPolicy.LastFailover> before = admin.view().policy().failedOver();
        takeDownTwoPrimaries(testbed, admin::shutDown);
        testbed.check(admin.view().policy().failedOver().equals(before), "a clean shutdown counted as a failover");
    }

    private static void secondHostLost(Testbed testbed) {
        takeDownTwoPrimaries(testbed, testbed::powerOff);
    }

    private static void takeDownTwoPrimaries(Testbed testbed, Consumer<NodePlan> takeDown) {
        Administrator admin = new Administrator(testbed);
        for (int round = 0; round < 2; round++) {
            NodePlan primary = testbed.currentPrimary();
            takeDown.accept(primary);
            testbed.awaitSuccessorOf(primary);
            admin.boot(primary);
            admin.awaitElectable();
        }
    }

    private static void pausedRestart(Testbed testbed) {
        Administrator admin = new Administrator(testbed);
        admin.run("service pause --cluster " + testbed.name() + " --reason maintenance");
        admin.stopAgent(testbed.primary());
        admin.boot(testbed.primary());
        testbed.awaitWrites();
        admin.run("service unpause --cluster " + testbed.name());
    }

    private static void agentTrouble(Testbed testbed) {
        Host host = testbed.host(testbed.primary());
        testbed.awaitKeeper();
        host.kill(FaultTarget.AGENT);
        testbed.hold(LONGER_THAN_LEASE);
        testbed.awaitKafkaLeases();
        host.hang(FaultTarget.AGENT);
        testbed.hold(LONGER_THAN_LEASE);
        host.resume();
        testbed.awaitKafkaLeases();
    }

    private static void busyReload(Testbed testbed) {
        Host host = testbed.host(testbed.primary());
        Optional<ProcessId> old = host.agent();
        try (HostLoad load = HostLoad.onCpu(15)) {
            host.reload();
            testbed.poll(
                    "a new agent", () -> host.isAgentRunning() && !host.agent().equals(old));
            testbed.hold(LONGER_THAN_LEASE);
            testbed.awaitKafkaLeases();
            testbed.check(load.isRunning(), "the load ended early");
        }
    }

    private static void snapshotFreeze(Testbed testbed) {
        for (int seconds : List.of(3, 7)) {
            testbed.hosts().disk(testbed.primary()).freeze(Duration.ofSeconds(seconds));
            testbed.awaitWrites();
            testbed.awaitKafkaLeases();
        }
    }

    private static void saturate(Testbed testbed) {
        PgbenchDatabase database = new PgbenchDatabase(testbed.fleet());
        database.fill(100, ConsoleOutput.standard().stderr());
        Path directory = testbed.fleet().folder().root();
        try (HostLoad load = HostLoad.onCpu(4)
                .writingTo(directory.resolve("load-1"))
                .writingTo(directory.resolve("load-2"))
                .with(database.command(testbed.primary(), Secrets.APP, "pgbench", "--client=8", "--time=1500"))) {
            testbed.hold(Duration.ofMinutes(20), Duration.ofMinutes(1));
            testbed.check(load.isRunning(), "the load ended early");
        }
    }
}
