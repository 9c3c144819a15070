package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.BuildVersion;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.fleet.access.ReadinessProbe;
import io.pgbaton.fleet.chaos.Expectation;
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

    static final OutageScenario SCENARIO = new OutageScenario(
            "rolling-upgrade",
            "a rolling upgrade from --upgrade-from, with the primary cut off while versions are mixed",
            OutageScenario.Needs.OLDER_VERSION,
            RollingUpgrade::upgrade);

    static final OutageScenario WITH_CRASHES = new OutageScenario(
            "upgrade-crashes",
            "a rolling upgrade from --upgrade-from, with a crash of the primary after each step",
            OutageScenario.Needs.OLDER_VERSION,
            RollingUpgrade::upgradeWithCrashes);

    /// Long enough for a primary to stop if the previous step broke its lease.
    private static final Duration OBSERVATION = Duration.ofSeconds(4);

    private RollingUpgrade() {}

    private static void upgradeServices(OutageRun run) {
        run.fleet().installCurrentVersion();
        for (ServiceInstance instance : run.fleet().plan().failovers()) {
            FleetComponent service = run.testbed().component(instance.name());
            service.stop();
            service.start();
            run.poll(
                    instance.name() + " to become ready",
                    new ReadinessProbe(instance, run.fleet().login())::isReady);
        }
        run.hold(OBSERVATION);
    }

    /// Follows the documented order, with the primary last. No acknowledged row may be lost.
    private static void upgradeWithCrashes(OutageRun run) {
        upgradeServices(run);
        WatchedCluster cluster = run.threeNodes();
        cluster.expect(new Expectation(Expectation.Handovers.ANY, Expectation.Loss.NONE, Duration.ZERO, Duration.ZERO));
        crashAndSwitchBack(run, cluster);
        for (NodePlan node : Stream.concat(cluster.testbed().standbys().stream(), Stream.of(cluster.primary()))
                .toList()) {
            // The guard of a version without a peer port stops the old agent before it starts the new one.
            boolean movesAway = node.equals(cluster.primary())
                    && run.failover()
                            .view(cluster.name())
                            .member(new NodeId(node.number()))
                            .filter(member -> member.profile().address().peerUrl() == null)
                            .isPresent();
            if (movesAway) {
                switchOver(run, cluster, cluster.testbed().standbys().getFirst());
            }
            Term before = run.failover().view(cluster.name()).term();
            replaceAgent(run, cluster, node);
            run.poll(
                    node.label() + " to report the new version",
                    () -> run.failover()
                            .view(cluster.name())
                            .member(new NodeId(node.number()))
                            .filter(member ->
                                    member.profile().software().agent().equals(BuildVersion.text()))
                            .isPresent());
            if (!run.failover().view(cluster.name()).term().equals(before)) {
                cluster.fail("the upgrade of " + node.label() + " caused an election");
            }
            if (movesAway) {
                switchOver(run, cluster, node);
            }
            crashAndSwitchBack(run, cluster);
        }
        // The final health check needs the vote of each witness.
        for (WatchedCluster other : run.clusters().subList(1, run.clusters().size())) {
            other.testbed().cluster().witnesses().forEach(node -> replaceAgent(run, other, node));
        }
    }

    /// Suspends the WAL senders first, so that the last commits exist only on the primary's disk.
    private static void crashAndSwitchBack(OutageRun run, WatchedCluster cluster) {
        awaitArmed(run, cluster);
        cluster.testbed().awaitWrites();
        PostgresProcesses server = run.fleet().data(cluster.primary()).processes();
        Signal.STOP.sendTo(server.withTitle("walsender"));
        run.hold(Duration.ofMillis(500));
        server.signalAll(Signal.KILL);
        cluster.testbed().awaitSuccessorOf(cluster.primary());
        switchOver(run, cluster, cluster.primary());
    }

    private static void switchOver(OutageRun run, WatchedCluster cluster, NodePlan target) {
        awaitArmed(run, cluster);
        run.failover().submit(cluster.name(), new Request.Switchover(new NodeId(target.number())));
        run.poll(target.label() + " to be primary", () -> cluster.testbed().hasRecentWrites(target));
        awaitArmed(run, cluster);
    }

    private static void upgrade(OutageRun run) {
        upgradeServices(run);
        SplittableRandom random = new SplittableRandom(run.seed());
        for (WatchedCluster cluster : run.clusters()) {
            upgradeAgents(run, cluster, random);
        }
    }

    private static void upgradeAgents(OutageRun run, WatchedCluster cluster, SplittableRandom random) {
        List<NodePlan> order = new ArrayList<>(cluster.testbed().cluster().members());
        Collections.shuffle(order, random);
        int upgradedBeforeFailover = order.size() == 1 ? 0 : random.nextInt(1, order.size());
        List<String> steps = new ArrayList<>();
        for (NodePlan node : order) {
            replaceAgent(run, cluster, node);
            steps.add(node.name());
            if (steps.size() == upgradedBeforeFailover) {
                failOver(run, cluster);
                steps.add("failover");
            }
        }
        cluster.testbed().note("seed " + run.seed() + ", order " + String.join(" ", steps));
    }

    private static void replaceAgent(OutageRun run, WatchedCluster cluster, NodePlan node) {
        Host host = run.fleet().host(node);
        Optional<ProcessId> old = host.agent();
        if (cluster.testbed().cluster().witnesses().contains(node)) {
            // a witness has no guard that could reload it
            host.guard().ifPresent(agent -> agent.send(Signal.TERM));
            run.poll("the old agent of " + node.label() + " to exit", () -> !host.isGuardRunning());
            host.start();
        } else {
            host.reload();
            run.poll(
                    "a new agent on " + node.label(),
                    () -> host.isAgentRunning() && !host.agent().equals(old));
        }
        run.hold(OBSERVATION);
    }

    /// The old primary keeps running behind the cut, so the probes detect two writers if the versions disagree
    /// about its lease.
    private static void failOver(OutageRun run, WatchedCluster cluster) {
        Testbed testbed = cluster.testbed();
        awaitArmed(run, cluster);
        cluster.expect(Expectation.failover(Expectation.Loss.UNRECEIVED, Duration.ZERO));
        testbed.partitions().isolate(testbed.netHost(cluster.primary()));
        testbed.awaitSuccessorOf(cluster.primary());
        run.hold(OBSERVATION);
        testbed.partitions().heal();
        awaitArmed(run, cluster);
    }

    /// A witness is not required to vote yet, because its agent may still be the old version.
    private static void awaitArmed(OutageRun run, WatchedCluster cluster) {
        ClusterPlan servers =
                new ClusterPlan(cluster.name(), cluster.testbed().cluster().nodes(), List.of());
        run.poll(
                "every standby of " + cluster.name() + " to stream",
                () -> run.fleet().servers().isFullyStreaming(servers));
        run.failover().rearm(servers);
    }
}
