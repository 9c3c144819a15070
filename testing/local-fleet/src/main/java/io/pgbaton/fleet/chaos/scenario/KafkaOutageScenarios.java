package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.demo.HistoryAudit;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetComponent;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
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

    static List<OutageScenario> all() {
        return List.of(
                new OutageScenario(
                        "broker-frozen", "one broker is frozen for 20 s", KafkaOutageScenarios::freezeBroker),
                new OutageScenario(
                        "rolling-broker-restart",
                        "the brokers restart one by one",
                        KafkaOutageScenarios::restartBrokers),
                new OutageScenario("kafka-down", "all brokers are down for 2 minutes", KafkaOutageScenarios::stopKafka),
                new OutageScenario(
                        "kafka-data-lost",
                        "Kafka loses its data, then the primary crashes",
                        OutageScenario.Needs.MONITOR,
                        run -> loseData(run, List.of())),
                new OutageScenario(
                        "kafka-data-lost-restart",
                        "Kafka loses its data and the failover services restart, then the primary crashes",
                        OutageScenario.Needs.MONITOR,
                        run -> loseData(run, run.testbed().failovers())));
    }

    private static void freezeBroker(OutageRun run) {
        FleetComponent broker = run.testbed().component(Fleet.brokerName(run.leadingBroker()));
        broker.hang();
        run.hold(Duration.ofSeconds(20));
        broker.resume();
        run.hold(LEASE);
        run.awaitKafkaLeases();
    }

    private static void restartBrokers(OutageRun run) {
        for (FleetComponent broker : run.testbed().brokers()) {
            broker.stop();
            run.testbed().startBrokers();
            run.poll(broker.name() + " to be in sync", run.kafka()::isFullyReplicated);
        }
        run.awaitKafkaLeases();
    }

    private static void stopKafka(OutageRun run) {
        run.kill(run.testbed().brokerHosts());
        run.testbed().hold(Duration.ofMinutes(2), SHORT_OUTAGE);
        run.testbed().startBrokers();
        run.awaitKafkaLeases();
    }

    private static void loseData(OutageRun run, List<FleetComponent> restartedServices) {
        String paused = run.replicated().getLast().name();
        Map<String, ClusterView> before = labelAndPause(run, paused);
        try (Cleanup _ = () -> run.failover().submit(paused, new Request.Resume())) {
            restartedServices.forEach(FleetComponent::kill);
            run.kill(run.testbed().brokerHosts());
            run.kafka().deleteData();
            run.testbed().startBrokers();
            run.poll("the ACLs to be restored", run.kafka()::applyAcls);
            long begin = System.nanoTime();
            restartedServices.forEach(FleetComponent::start);
            try (LoggedViews log = new LoggedViews(run.fleet())) {
                run.poll("the new decision log to have every cluster's term, primary, labels and pause", () -> {
                    Map<String, ClusterView> after = log.poll();
                    return before.entrySet().stream()
                            .allMatch(view -> isRestored(view.getValue(), after.get(view.getKey())));
                });
                run.threeNodes().checkDuration("views restored", OutageRun.millisSince(begin), RESTORE_LIMIT);
            }
            run.awaitHealthy();
            failOverIntoHistory(run);
        }
    }

    /// Changes the views in ways that only an operator can, and returns them.
    private static Map<String, ClusterView> labelAndPause(OutageRun run, String paused) {
        String labeled = run.threeNodes().name();
        String value = Long.toString(Clock.systemUTC().millis());
        run.failover().submit(labeled, new Request.LabelCluster(Map.of(LABEL, value), List.of()));
        run.failover().submit(paused, new Request.Pause("must survive the loss of Kafka's data", null));
        run.poll(
                "the label and the pause to appear in the views",
                () -> value.equals(run.failover().view(labeled).labels().get(LABEL))
                        && run.failover().view(paused).policy().paused().isPresent());
        // lets the agents store the new views
        run.hold(LEASE);
        return run.clusters().stream()
                .collect(Collectors.toMap(
                        WatchedCluster::name, cluster -> run.failover().view(cluster.name())));
    }

    private static boolean isRestored(ClusterView before, @Nullable ClusterView after) {
        return after != null
                && after.term().isAtLeast(before.term())
                && after.primary().equals(before.primary())
                && after.labels().equals(before.labels())
                && after.policy().paused().equals(before.policy().paused());
    }

    private static void failOverIntoHistory(OutageRun run) {
        WatchedCluster cluster = run.threeNodes();
        HistoryAudit history = new HistoryAudit(run.fleet(), cluster.name());
        Instant restored = Clock.systemUTC().instant();
        cluster.expect(Expectation.failover(Expectation.Loss.NONE, LEASE.plusSeconds(1)));
        run.fleet().host(cluster.primary()).kill(FaultTarget.POSTMASTER);
        cluster.testbed().awaitSuccessorOf(cluster.primary());
        run.poll("the history database to store samples again", () -> history.samplesSince(restored) > 0);
        run.poll(
                "the history database to have every event of the new log",
                () -> history.missing().isEmpty());
    }
}
