package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.BuildVersion;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.fleet.access.ReadinessProbe;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.postgres.PostgresProcesses;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.run.FleetComponent;
import io.pgbaton.fleet.run.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// A rolling upgrade as described in docs/operations/upgrades.md: the services first, then the agents in a seeded
/// random order. Each cluster with a standby fails over once while it has both old and new agents.
final class RollingUpgrade {

    static final Scenario SCENARIO = new Scenario(
            "rolling-upgrade",
            "a rolling upgrade from --upgrade-from, with the primary cut off while versions are mixed",
            RollingUpgrade::upgrade);

    static final Scenario WITH_CRASHES = new Scenario(
            "upgrade-crashes",
            "a rolling upgrade from --upgrade-from, with a crash of the primary after each step",
            RollingUpgrade::upgradeWithCrashes);

    static final Scenario SYNCHRONOUS = new Scenario(
            "upgrade-synchronous",
            "a rolling upgrade from --upgrade-from in synchronous mode, after which the primary is cut off",
            RollingUpgrade::upgradeSynchronous);

    /// Long enough for a primary to stop if the previous step broke its lease.
    private static final Duration OBSERVATION = Duration.ofSeconds(4);

    private RollingUpgrade() {}

    private static void upgradeServices(Testbed testbed) {
        testbed.fleet().installCurrentVersion();
        restartServices(testbed);
    }

    private static void restartServices(Testbed testbed) {
        for (ServiceInstance instance : testbed.fleet().plan().failovers()) {
            FleetComponent service = testbed.component(instance.name());
            service.stop();
            service.start();
            testbed.poll(
                    instance.name() + " to become ready",
                    new ReadinessProbe(instance, testbed.fleet().login())::isReady);
        }
    }

    private static void upgradeSynchronous(Testbed testbed) {
        restartInSynchronousMode(testbed);
        testbed.replicated().forEach(cluster -> cluster.poll("synchronous standbys", () -> isSynchronous(cluster)));
        // The installation rewrites the configuration files.
        testbed.fleet().installCurrentVersion();
        restartInSynchronousMode(testbed);
        for (Testbed cluster : testbed.clusters()) {
            for (NodePlan node : cluster.cluster().members().reversed()) {
                replaceAgent(cluster, node);
                cluster.check(
                        isSynchronous(cluster), "the upgrade of " + node.label() + " changed the synchronous set");
            }
        }
        failOver(testbed, Expectation.Loss.NONE);
    }

    private static void restartInSynchronousMode(Testbed testbed) {
        FileEditor editor = new FileEditor(testbed.fleet());
        for (ServiceInstance instance : testbed.fleet().plan().failovers()) {
            editor.append(testbed.fleet().folder().configuration(instance), "\npgbaton.failover.synchronous-mode=on\n");
        }
        restartServices(testbed);
    }

    private static boolean isSynchronous(Testbed testbed) {
        List<String> senders = new PgbenchDatabase(testbed.fleet())
                .query(testbed.primary(), "SELECT pid FROM pg_stat_replication WHERE sync_state = 'quorum'");
        return senders.size() == testbed.standbys().size();
    }

    /// Follows the documented order, with the primary last. No acknowledged row may be lost.
    private static void upgradeWithCrashes(Testbed testbed) {
        upgradeServices(testbed);
        testbed.expect(Expectation.anyPrimary(Expectation.Loss.NONE));
        crashAndSwitchBack(testbed);
        for (NodePlan node : Stream.concat(testbed.standbys().stream(), Stream.of(testbed.primary()))
                .toList()) {
            // The guard of a version without a peer port stops the old agent before it starts the new one.
            boolean movesAway = node.equals(testbed.primary())
                    && testbed.failover()
                            .view(testbed.name())
                            .member(new NodeId(node.number()))
                            .filter(member -> member.profile().address().peerUrl() == null)
                            .isPresent();
            if (movesAway) {
                switchOver(testbed, testbed.standbys().getFirst());
            }
            Term before = testbed.failover().view(testbed.name()).term();
            replaceAgent(testbed, node);
            testbed.poll(
                    node.label() + " to report the new version",
                    () -> testbed.failover()
                            .view(testbed.name())
                            .member(new NodeId(node.number()))
                            .filter(member ->
                                    member.profile().software().agent().equals(BuildVersion.text()))
                            .isPresent());
            if (!testbed.failover().view(testbed.name()).term().equals(before)) {
                testbed.fail("the upgrade of " + node.label() + " caused an election");
            }
            if (movesAway) {
                switchOver(testbed, node);
            }
            crashAndSwitchBack(testbed);
        }
        // The final health check needs the vote of each witness.
        for (Testbed other : testbed.clusters().subList(1, testbed.clusters().size())) {
            other.cluster().witnesses().forEach(node -> replaceAgent(other, node));
        }
    }

    /// Suspends the WAL senders first, so that the last commits exist only on the primary's disk.
    private static void crashAndSwitchBack(Testbed testbed) {
        awaitArmed(testbed);
        testbed.awaitWrites();
        PostgresProcesses server = testbed.fleet().data(testbed.primary()).processes();
        Signal.STOP.sendTo(server.withTitle("walsender"));
        testbed.hold(Duration.ofMillis(500));
        server.signalAll(Signal.KILL);
        testbed.awaitSuccessorOf(testbed.primary());
        switchOver(testbed, testbed.primary());
    }

    private static void switchOver(Testbed testbed, NodePlan target) {
        awaitArmed(testbed);
        testbed.failover().submit(testbed.name(), new Request.Switchover(new NodeId(target.number())));
        testbed.poll(target.label() + " to be primary", () -> testbed.hasRecentWrites(target));
        awaitArmed(testbed);
    }

    private static void upgrade(Testbed testbed) {
        upgradeServices(testbed);
        SplittableRandom random = new SplittableRandom(testbed.seed());
        for (Testbed cluster : testbed.clusters()) {
            upgradeAgents(cluster, random);
        }
    }

    private static void upgradeAgents(Testbed testbed, SplittableRandom random) {
        List<NodePlan> order = new ArrayList<>(testbed.cluster().members());
        Collections.shuffle(order, random);
        int upgradedBeforeFailover = order.size() == 1 ? 0 : random.nextInt(1, order.size());
        List<String> steps = new ArrayList<>();
        for (NodePlan node : order) {
            replaceAgent(testbed, node);
            steps.add(node.name());
            if (steps.size() == upgradedBeforeFailover) {
                failOver(testbed, Expectation.Loss.UNRECEIVED);
                steps.add("failover");
            }
        }
        testbed.note("seed " + testbed.seed() + ", order " + String.join(" ", steps));
    }

    private static void replaceAgent(Testbed testbed, NodePlan node) {
        Host host = testbed.host(node);
        Optional<ProcessId> old = host.agent();
        if (testbed.cluster().witnesses().contains(node)) {
            // a witness has no guard that could reload it
            host.guard().ifPresent(agent -> agent.send(Signal.TERM));
            testbed.poll("the old agent of " + node.label() + " to exit", () -> !host.isGuardRunning());
            host.start();
        } else {
            host.reload();
            testbed.poll(
                    "a new agent on " + node.label(),
                    () -> host.isAgentRunning() && !host.agent().equals(old));
        }
        testbed.hold(OBSERVATION);
    }

    /// The old primary keeps running behind the cut, so the probes detect two writers if the versions disagree
    /// about its lease.
    private static void failOver(Testbed testbed, Expectation.Loss loss) {
        awaitArmed(testbed);
        testbed.expect(Expectation.failover(loss, Duration.ZERO));
        testbed.partitions().isolate(testbed.netHost(testbed.primary()));
        testbed.awaitSuccessorOf(testbed.primary());
        testbed.hold(OBSERVATION);
        testbed.partitions().heal();
        awaitArmed(testbed);
    }

    /// A witness is not required to vote yet, because its agent may still be the old version.
    private static void awaitArmed(Testbed testbed) {
        ClusterPlan servers = new ClusterPlan(testbed.name(), testbed.cluster().nodes(), List.of());
        testbed.poll(
                "every standby of " + testbed.name() + " to stream",
                () -> testbed.fleet().servers().isFullyStreaming(servers));
        testbed.failover().rearm(servers);
    }
}
