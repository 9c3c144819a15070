package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetComponent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Scenarios in which Kafka or the failover service crashes, freezes or receives bad records.
final class KafkaFaultScenarios {

    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final Duration MAX_NORMAL_GAP = Duration.ofSeconds(1);
    private static final Duration SETTLE_TIME = Duration.ofSeconds(10);
    private static final Duration SHORT_WAIT = Duration.ofSeconds(5);

    private KafkaFaultScenarios() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario(
                        12,
                        "kafka-gone",
                        "all brokers are killed and restarted",
                        Expectation.noFailover(MAX_NORMAL_GAP),
                        testbed -> {
                            testbed.brokers().forEach(FleetComponent::kill);
                            testbed.hold(Duration.ofMinutes(5), Duration.ofSeconds(12));
                            testbed.startBrokers();
                            testbed.hold(Duration.ofSeconds(30), SETTLE_TIME);
                        }),
                new Scenario(
                        13,
                        "kafka-gone-primary-dies",
                        "Kafka is down, the primary's host is lost, and Kafka restarts",
                        Expectation.failover(Expectation.Loss.UNRECEIVED, Duration.ZERO),
                        testbed -> {
                            testbed.brokers().forEach(FleetComponent::kill);
                            testbed.hold(SETTLE_TIME, SHORT_WAIT);
                            testbed.powerOff(testbed.primary());
                            testbed.hold(SETTLE_TIME, SHORT_WAIT);
                            testbed.startBrokers();
                            testbed.awaitSuccessorOf(testbed.primary());
                        }),
                serviceKilled("service-killed-freezing", "during the freeze", KafkaFaultScenarios::stallElection),
                serviceKilled("service-killed-promoting", "during the promotion", KafkaFaultScenarios::awaitPromotion),
                new Scenario(
                        17,
                        "service-zombie",
                        "the failover service is frozen during an election and resumes later",
                        Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                        testbed -> {
                            FleetComponent service = service(testbed);
                            stallElection(testbed);
                            service.hang();
                            testbed.partitions().heal();
                            testbed.hold(Duration.ofSeconds(60), Duration.ofSeconds(10));
                            testbed.requireNoSuccessor();
                            service.resume();
                            testbed.awaitSuccessorOf(testbed.primary());
                        }),
                new Scenario(
                        19,
                        "decisions-replayed",
                        "all decisions, including promotions, are replayed",
                        Expectation.noFailover(MAX_NORMAL_GAP),
                        testbed -> {
                            testbed.kafka().replayDecisions();
                            testbed.hold(Duration.ofSeconds(30), SETTLE_TIME);
                        }),
                new Scenario(
                        20,
                        "all-read-again",
                        "the service and the agents restart and reread the decision log",
                        Expectation.noFailover(MAX_NORMAL_GAP),
                        KafkaFaultScenarios::restartAndReplay),
                new Scenario(
                        20,
                        "decisions-lost",
                        "the decision log is truncated, the standbys' agents restart, and the postmaster is killed",
                        Expectation.failover(Expectation.Loss.NONE, LEASE.plusSeconds(1)),
                        KafkaFaultScenarios::loseDecisionLog),
                new Scenario(
                        22,
                        "poison",
                        "malformed records are written to every topic, then the postmaster is killed",
                        Expectation.failover(Expectation.Loss.NONE, LEASE.plusSeconds(1)),
                        testbed -> {
                            testbed.kafka().poison();
                            testbed.hold(SHORT_WAIT, Duration.ofSeconds(2));
                            testbed.host(testbed.primary()).kill(FaultTarget.POSTMASTER);
                            testbed.awaitSuccessorOf(testbed.primary());
                        }),
                new Scenario(
                        21,
                        "partitions-added",
                        "the partition count of every topic is doubled, then the postmaster is killed",
                        Expectation.failover(Expectation.Loss.NONE, LEASE.plusSeconds(1)),
                        testbed -> {
                            testbed.kafka().doublePartitions();
                            testbed.hold(SETTLE_TIME, SHORT_WAIT);
                            testbed.host(testbed.primary()).kill(FaultTarget.POSTMASTER);
                            testbed.awaitSuccessorOf(testbed.primary());
                        }));
    }

    /// Returns the scenarios that require three brokers, one of which leads the decision log.
    static List<Scenario> withThreeBrokers() {
        return List.of(
                broker(
                        14,
                        "broker-killed",
                        "the broker that leads the decision log is killed during a failover",
                        false),
                broker(
                        15,
                        "broker-stopped",
                        "the broker that leads the decision log is frozen during a failover",
                        true));
    }

    private static Scenario broker(int number, String name, String title, boolean freeze) {
        return new Scenario(
                number, name, title, Expectation.failover(Expectation.Loss.NONE, Duration.ofSeconds(30)), testbed -> {
                    FleetComponent leader =
                            testbed.component(Fleet.brokerName(testbed.kafka().leadingBroker()));
                    // This mode prevents a start. The primary would otherwise resume before the failover (rule T1).
                    FileEditor editor = new FileEditor(testbed.fleet());
                    Path data = testbed.fleet().folder().dataDirectory(testbed.primary());
                    editor.chmod(data, "rwxr-xr-x");
                    testbed.host(testbed.primary()).kill(FaultTarget.POSTMASTER);
                    if (freeze) {
                        leader.hang();
                    } else {
                        leader.kill();
                    }
                    try {
                        testbed.awaitSuccessorOf(testbed.primary());
                    } finally {
                        editor.chmod(data, "rwx------");
                    }
                });
    }

    private static Scenario serviceKilled(String name, String when, Consumer<Testbed> reachPhase) {
        return new Scenario(
                16,
                name,
                "the failover service is killed " + when + " and restarted",
                Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                testbed -> {
                    FleetComponent service = service(testbed);
                    reachPhase.accept(testbed);
                    service.kill();
                    testbed.partitions().heal();
                    testbed.hold(SHORT_WAIT, Duration.ofSeconds(2));
                    service.start();
                    testbed.awaitSuccessorOf(testbed.primary());
                });
    }

    /// Returns the scenarios that require a second failover service, because the first one stays down.
    static List<Scenario> withTwoServices() {
        return List.of(
                serviceReplaced(
                        "service-killed-freezing-other", "during the freeze", KafkaFaultScenarios::stallElection),
                serviceReplaced(
                        "service-killed-promoting-other", "during the promotion", KafkaFaultScenarios::awaitPromotion),
                new Scenario(
                        18,
                        "two-owners",
                        "the failover service is frozen during an election, another takes over, and the first resumes",
                        Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                        KafkaFaultScenarios::twoOwners));
    }

    private static void twoOwners(Testbed testbed) {
        FleetComponent owner = service(testbed);
        stallElection(testbed);
        owner.hang();
        testbed.partitions().heal();
        testbed.awaitSuccessorOf(testbed.primary());
        owner.resume();
        testbed.hold(Duration.ofSeconds(30), SETTLE_TIME);
    }

    private static Scenario serviceReplaced(String name, String when, Consumer<Testbed> reachPhase) {
        return new Scenario(
                16,
                name,
                "the failover service is killed " + when + ", and another takes over",
                Expectation.failover(Expectation.Loss.NONE, Duration.ZERO),
                testbed -> {
                    FleetComponent owner = service(testbed);
                    reachPhase.accept(testbed);
                    owner.kill();
                    testbed.partitions().heal();
                    testbed.awaitSuccessorOf(testbed.primary());
                });
    }

    /// Starts an election that cannot proceed, because the standbys are cut off from Kafka.
    private static void stallElection(Testbed testbed) {
        testbed.kafka().awaitPhase(Phase.Freezing.class, () -> {
            testbed.standbys()
                    .forEach(node -> testbed.partitions().between(testbed.netHost(node), testbed.brokerHosts()));
            testbed.host(testbed.primary()).kill(FaultTarget.POSTMASTER);
        });
    }

    private static void awaitPromotion(Testbed testbed) {
        testbed.kafka()
                .awaitPhase(
                        Phase.Promoting.class,
                        () -> testbed.host(testbed.primary()).kill(FaultTarget.POSTMASTER));
    }

    /// Restarts the service before the agents, so that no failover is triggered.
    private static void restartAndReplay(Testbed testbed) {
        FleetComponent service = service(testbed);
        service.kill();
        service.start();
        restartStandbysAgents(testbed);
    }

    /// Restarts the standbys' agents and waits until they have caught up, which can take longer than the settle
    /// time on a slow machine. Otherwise the old primary could restart first and be reelected, and the scenario
    /// would be inconclusive.
    private static void restartStandbysAgents(Testbed testbed) {
        Map<NodePlan, Long> before = new HashMap<>();
        testbed.standbys().forEach(node -> {
            before.put(node, testbed.host(node).agentStarts());
            testbed.host(node).kill(FaultTarget.AGENT);
            testbed.host(node).start();
        });
        before.forEach((node, times) -> testbed.await(
                "the agent of " + node.label() + " to read the decision log",
                () -> testbed.host(node).agentStarts() > times));
        testbed.hold(Duration.ofSeconds(30), SETTLE_TIME);
    }

    /// An agent that starts with an empty decision log must request the view before it can take over (rule O5).
    private static void loseDecisionLog(Testbed testbed) {
        testbed.kafka().truncateDecisions();
        restartStandbysAgents(testbed);
        testbed.host(testbed.primary()).kill(FaultTarget.POSTMASTER);
        testbed.awaitSuccessorOf(testbed.primary());
    }

    private static FleetComponent service(Testbed testbed) {
        return testbed.failovers().getFirst();
    }
}
