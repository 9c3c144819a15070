package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.chaos.Expectation;
import io.pgbaton.fleet.chaos.Scenario;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.hosts.NetworkHost;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/// The loss of an availability zone. The zone holds the worst case for the three-node cluster: the broker that leads
/// its decision log and the failover service that owns it. It also holds one node of each cluster with a standby.
final class ZoneScenarios {

    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final Duration HOST_LOSS_GAP = LEASE.plusMillis(400);
    private static final Duration AFTER_KAFKA_RECOVERS = Duration.ofSeconds(5);

    private ZoneScenarios() {}

    static List<Scenario> all() {
        return List.of(
                new Scenario(
                        "primary-host-lost", "only the primary's host loses power", ZoneScenarios::losePrimaryHost),
                new Scenario(
                        "zone-killed",
                        "a zone with a broker, a failover service and a standby is killed",
                        testbed -> loseStandbys(testbed, testbed.hosts()::kill)),
                new Scenario(
                        "zone-cut-off",
                        "a zone with a broker, a failover service and a standby is cut off silently",
                        testbed -> loseStandbys(testbed, testbed.partitions()::separate)),
                new Scenario(
                        "primary-zone-killed",
                        "a zone with a broker, a failover service and the primary is killed",
                        testbed -> losePrimaries(testbed, testbed.hosts()::kill)),
                new Scenario(
                        "primary-zone-cut-off",
                        "a zone with a broker, a failover service and the primary is cut off silently",
                        testbed -> losePrimaries(testbed, testbed.partitions()::separate)));
    }

    private static void losePrimaryHost(Testbed testbed) {
        testbed.expect(Expectation.failover(Expectation.Loss.UNRECEIVED, HOST_LOSS_GAP));
        testbed.powerOff(testbed.primary());
        testbed.awaitSuccessorOf(testbed.primary());
    }

    private static void loseStandbys(Testbed testbed, Consumer<List<NetworkHost>> fault) {
        int broker = testbed.kafka().leadingBroker();
        List<NetworkHost> zone = zone(testbed, broker, cluster -> {
            List<NodePlan> standbys = cluster.standbys();
            return standbys.get(Math.floorMod(testbed.seed(), standbys.size()));
        });
        fault.accept(zone);
        long begin = System.nanoTime();
        testbed.hold(LEASE);
        testbed.awaitKafkaLeases();
        testbed.note("leases renewed through Kafka after " + Testbed.millisSince(begin) + " ms");
        testbed.hold(LEASE);
    }

    private static void losePrimaries(Testbed testbed, Consumer<List<NetworkHost>> fault) {
        int broker = testbed.kafka().leadingBroker();
        List<NetworkHost> zone = zone(testbed, broker, Testbed::primary);
        AtomicLong faultNanos = new AtomicLong();
        long kafkaNanos = testbed.kafkaOperator().measureRecovery(broker, () -> {
            testbed.replicated()
                    .forEach(cluster ->
                            cluster.expect(Expectation.failover(Expectation.Loss.UNRECEIVED, Duration.ZERO)));
            faultNanos.set(System.nanoTime());
            fault.accept(zone);
        });
        for (Testbed cluster : testbed.replicated()) {
            cluster.awaitSuccessorOf(cluster.primary());
            cluster.note("Kafka accepted writes after " + (kafkaNanos - faultNanos.get()) / 1_000_000 + " ms");
            cluster.checkDuration(
                    "from then until writable",
                    (firstWriteElsewhereNanos(cluster) - kafkaNanos) / 1_000_000,
                    AFTER_KAFKA_RECOVERS);
        }
    }

    private static long firstWriteElsewhereNanos(Testbed cluster) {
        return cluster.client().log().stream()
                .filter(row -> !row.node().equals(cluster.primary().name()))
                .findFirst()
                .orElseThrow()
                .atNanos();
    }

    private static List<NetworkHost> zone(Testbed testbed, int broker, Function<Testbed, NodePlan> node) {
        List<NetworkHost> zone = new ArrayList<>();
        testbed.replicated().forEach(cluster -> zone.add(cluster.netHost(node.apply(cluster))));
        zone.add(testbed.hosts().host(Fleet.brokerName(broker)));
        zone.add(testbed.hosts().host(testbed.failovers().getFirst().name()));
        return zone;
    }
}
