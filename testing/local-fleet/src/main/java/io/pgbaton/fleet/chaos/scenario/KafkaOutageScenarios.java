package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.fleet.access.ReadinessProbe;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.FleetNeed;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.demo.HistoryAudit;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetComponent;
import io.pgbaton.fleet.run.Host;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Failures of Kafka alone. None of them may disturb a client.
final class KafkaOutageScenarios {

    private static final Duration LEASE = Duration.ofSeconds(3);

    /// Longer than the lease and its grace period together.
    private static final Duration SHORT_OUTAGE = Duration.ofSeconds(40);

    private static final Duration RESTORE_LIMIT = Duration.ofSeconds(60);
    private static final String LABEL = "chaos_run";

    /// Unlike a `finally` block, a failing cleanup does not replace the scenario's own error.
    private interface Cleanup extends AutoCloseable {
        @Override
        void close();
    }

    private KafkaOutageScenarios() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario("broker-frozen", "one broker is frozen for 20 s", KafkaOutageScenarios::freezeBroker),
                new Scenario(
                        "rolling-broker-restart",
                        "the brokers restart one by one",
                        KafkaOutageScenarios::restartBrokers),
                new Scenario("kafka-down", "all brokers are down for 2 minutes", KafkaOutageScenarios::stopKafka),
                new Scenario(
                        "other-quorum",
                        "the brokers stop one by one, and the first two return; then all are killed, and two return",
                        KafkaOutageScenarios::returnAsOtherQuorum),
                new Scenario(
                        0,
                        "reloads-without-kafka",
                        "the primary's agent is reloaded ten times without Kafka, at a load of 4 per core",
                        Expectation.DELAYED,
                        KafkaOutageScenarios::reloadWithoutKafka),
                new Scenario(
                                "kafka-data-lost",
                                "Kafka loses its data, then the primary crashes",
                                testbed -> loseData(testbed, List.of()))
                        .needing(FleetNeed.MONITOR),
                new Scenario(
                                "kafka-data-lost-restart",
                                "Kafka loses its data and the failover services restart, then the primary crashes",
                                testbed -> loseData(testbed, testbed.failovers()))
                        .needing(FleetNeed.MONITOR));
    }

    private static void freezeBroker(Testbed testbed) {
        FleetComponent broker =
                testbed.component(Fleet.brokerName(testbed.kafka().leadingBroker()));
        broker.hang();
        testbed.hold(Duration.ofSeconds(20));
        broker.resume();
        testbed.hold(LEASE);
        testbed.awaitKafkaLeases();
    }

    private static void restartBrokers(Testbed testbed) {
        for (FleetComponent broker : testbed.brokers()) {
            broker.stop();
            testbed.startBrokers();
            testbed.poll(broker.name() + " to be in sync", testbed.kafkaOperator()::isFullyReplicated);
        }
        testbed.awaitKafkaLeases();
    }

    private static void stopKafka(Testbed testbed) {
        testbed.hosts().kill(testbed.brokerHosts());
        testbed.hold(Duration.ofMinutes(2), SHORT_OUTAGE);
        testbed.startBrokers();
        testbed.awaitKafkaLeases();
    }

    private static void returnAsOtherQuorum(Testbed testbed) {
        for (FleetComponent broker : testbed.brokers().subList(0, 2)) {
            broker.stop();
            testbed.hold(LEASE);
        }
        // Without a controller, the last broker's shutdown lasts until the service manager kills it.
        testbed.brokers().getLast().kill();
        startQuorum(testbed);
        testbed.hosts().kill(testbed.brokerHosts());
        startQuorum(testbed);
    }

    private static void startQuorum(Testbed testbed) {
        testbed.brokers().subList(0, 2).forEach(FleetComponent::start);
        long begin = System.nanoTime();
        testbed.awaitKafkaLeases();
        for (ServiceInstance service : testbed.fleet().plan().failovers()) {
            testbed.poll(
                    service.name() + " to become ready",
                    new ReadinessProbe(service, testbed.fleet().login())::isReady);
        }
        testbed.checkDuration("failover available", Testbed.millisSince(begin), RESTORE_LIMIT);
        testbed.startBrokers();
        testbed.poll("the third broker to be in sync", testbed.kafkaOperator()::isFullyReplicated);
    }

    private static void reloadWithoutKafka(Testbed testbed) {
        Host host = testbed.host(testbed.primary());
        testbed.awaitKeeper();
        testbed.hosts().kill(testbed.brokerHosts());
        try (HostLoad load = HostLoad.onCpu(4)) {
            for (int reload = 0; reload < 10; reload++) {
                Optional<ProcessId> old = host.agent();
                host.reload();
                testbed.poll(
                        "a new agent",
                        () -> host.isAgentRunning() && !host.agent().equals(old));
                testbed.hold(LEASE);
            }
            testbed.check(load.isRunning(), "the load ended early");
        }
        testbed.startBrokers();
        testbed.awaitKafkaLeases();
    }

    private static void loseData(Testbed testbed, List<FleetComponent> restartedServices) {
        String paused = testbed.replicated().getLast().name();
        Map<String, ClusterView> before = labelAndPause(testbed, paused);
        try (Cleanup _ = () -> testbed.failover().submit(paused, new Request.Resume())) {
            restartedServices.forEach(FleetComponent::kill);
            testbed.hosts().kill(testbed.brokerHosts());
            testbed.kafkaOperator().deleteData();
            testbed.startBrokers();
            testbed.poll("the ACLs to be restored", testbed.kafkaOperator()::applyAcls);
            long begin = System.nanoTime();
            restartedServices.forEach(FleetComponent::start);
            try (LoggedViews log = new LoggedViews(testbed.fleet())) {
                testbed.poll("the new decision log to have every cluster's term, primary, labels and pause", () -> {
                    Map<String, ClusterView> after = log.poll();
                    return before.entrySet().stream()
                            .allMatch(view -> isRestored(view.getValue(), after.get(view.getKey())));
                });
                testbed.checkDuration("views restored", Testbed.millisSince(begin), RESTORE_LIMIT);
            }
            testbed.rearmFleet();
            failOverIntoHistory(testbed);
        }
    }

    /// Changes the views in ways that only an operator can, and returns them.
    private static Map<String, ClusterView> labelAndPause(Testbed testbed, String paused) {
        String labeled = testbed.name();
        String value = Long.toString(Clock.systemUTC().millis());
        testbed.failover().submit(labeled, new Request.LabelCluster(Map.of(LABEL, value), List.of()));
        testbed.failover().submit(paused, new Request.Pause("must survive the loss of Kafka's data", null));
        testbed.poll(
                "the label and the pause to appear in the views",
                () -> value.equals(testbed.failover().view(labeled).labels().get(LABEL))
                        && testbed.failover().view(paused).policy().paused().isPresent());
        // lets the agents store the new views
        testbed.hold(LEASE);
        return testbed.clusters().stream()
                .collect(Collectors.toMap(
                        Testbed::name, cluster -> testbed.failover().view(cluster.name())));
    }

    private static boolean isRestored(ClusterView before, @Nullable ClusterView after) {
        return after != null
                && after.term().isAtLeast(before.term())
                && after.primary().equals(before.primary())
                && after.labels().equals(before.labels())
                && after.policy().paused().equals(before.policy().paused());
    }

    private static void failOverIntoHistory(Testbed testbed) {
        HistoryAudit history = new HistoryAudit(testbed.fleet(), testbed.name());
        Instant restored = Clock.systemUTC().instant();
        testbed.expect(Expectation.failover(Expectation.Loss.NONE, LEASE.plusSeconds(1)));
        testbed.host(testbed.primary()).kill(FaultTarget.POSTMASTER);
        testbed.awaitSuccessorOf(testbed.primary());
        testbed.poll("the history database to store samples again", () -> history.samplesSince(restored) > 0);
        testbed.poll(
                "the history database to have every event of the new log",
                () -> history.missing().isEmpty());
    }
}
