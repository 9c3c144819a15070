package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Host;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Scenarios in which servers, agents and hosts crash or freeze.
final class ServerScenarios {

    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final Duration LEASE_GRACE = Duration.ofSeconds(30);
    private static final Duration HANG_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration MAX_NORMAL_GAP = Duration.ofSeconds(1);

    private ServerScenarios() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario(
                        1,
                        "postmaster-killed",
                        "postmaster kill -9 under load",
                        Expectation.failover(Expectation.Loss.NONE, Duration.ofMillis(700)),
                        testbed -> {
                            testbed.host(testbed.primary()).kill(FaultTarget.POSTMASTER);
                            testbed.awaitSuccessorOf(testbed.primary());
                        }),
                new Scenario(
                        2,
                        "host-gone",
                        "the primary's host loses power",
                        Expectation.failover(Expectation.Loss.UNRECEIVED, LEASE.plusSeconds(1)),
                        testbed -> {
                            testbed.powerOff(testbed.primary());
                            testbed.awaitSuccessorOf(testbed.primary());
                        }),
                new Scenario(
                        3,
                        "agent-killed",
                        "the primary's agent is killed",
                        Expectation.noFailover(MAX_NORMAL_GAP),
                        ServerScenarios::agentKilled),
                new Scenario(4, "agent-stopped", "the primary's agent is frozen", Expectation.UNDISTURBED, testbed -> {
                    testbed.awaitKeeper();
                    testbed.host(testbed.primary()).hang(FaultTarget.AGENT);
                    testbed.hold(Duration.ofSeconds(30), Duration.ofSeconds(8));
                    testbed.host(testbed.primary()).resume();
                    testbed.hold(Duration.ofSeconds(10), Duration.ofSeconds(5));
                }),
                hung("postmaster-stopped", "the primary's postmaster is frozen", FaultTarget.POSTMASTER),
                hung("server-stopped", "every process of the primary's server is frozen", FaultTarget.POSTGRES),
                new Scenario(
                        27,
                        "two-hosts-gone",
                        "the hosts of the primary and a standby lose power together",
                        // One promise out of three does not rule out a majority for the old primary.
                        Expectation.failover(
                                Expectation.Loss.UNRECEIVED,
                                LEASE.plus(LEASE_GRACE).plusSeconds(1)),
                        testbed -> {
                            testbed.powerOff(testbed.standbys().getFirst());
                            testbed.powerOff(testbed.primary());
                            testbed.awaitSuccessorOf(testbed.primary());
                        }),
                new Scenario(
                        27,
                        "candidate-gone",
                        "the candidate's host loses power during its promotion",
                        Expectation.anyPrimary(Expectation.Loss.UNRECEIVED),
                        ServerScenarios::loseCandidate));
    }

    private static Scenario hung(String name, String title, FaultTarget target) {
        return new Scenario(
                5, name, title, Expectation.failover(Expectation.Loss.NONE, HANG_TIMEOUT.plusMillis(1500)), testbed -> {
                    testbed.host(testbed.primary()).hang(target);
                    testbed.awaitSuccessorOf(testbed.primary());
                });
    }

    /// Tests rule V2. The scenario is conclusive only after the new agent has renewed or released the lease.
    private static void agentKilled(Testbed testbed) {
        Host host = testbed.host(testbed.primary());
        Optional<ProcessId> killed = host.agent();
        host.kill(FaultTarget.AGENT);
        long begin = System.nanoTime();
        testbed.await(
                "a new agent", () -> host.isAgentRunning() && !host.agent().equals(killed));
        long leaseEndAfterRestart = leaseEnd(testbed);
        testbed.await("the lease to be renewed or released", () -> leaseEnd(testbed) != leaseEndAfterRestart);
        if (leaseEnd(testbed) > leaseEndAfterRestart) {
            testbed.note("the lease was renewed after " + (System.nanoTime() - begin) / 1_000_000 + " ms");
        }
        testbed.hold(Duration.ofSeconds(30), Duration.ofSeconds(8));
    }

    private static long leaseEnd(Testbed testbed) {
        return testbed.host(testbed.primary()).kafkaLeaseEnd();
    }

    /// Powers off the node that is being promoted, so that the last node takes over.
    private static void loseCandidate(Testbed testbed) {
        var promoting = testbed.kafka().awaitPhase(Phase.Promoting.class, () -> testbed.powerOff(testbed.primary()));
        NodePlan candidate = testbed.standbys().stream()
                .filter(node -> promoting.view().isPrimary(new NodeId(node.number())))
                .findFirst()
                .orElse(testbed.standbys().getFirst());
        testbed.powerOff(candidate);
        // if the promotion completed first, the last node takes over in a second failover
        FailoverApi failover = testbed.failover();
        testbed.await(
                "writes on the last node",
                () -> failover.acknowledge(testbed.name())
                        && testbed.standbys().stream()
                                .anyMatch(node -> !node.equals(candidate) && testbed.hasRecentWrites(node)));
        testbed.awaitWrites();
    }
}
