package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.chaos.Expectation;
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

    static List<OutageScenario> all() {
        return List.of(
                new OutageScenario(
                        "primary-host-lost", "only the primary's host loses power", ZoneScenarios::losePrimaryHost),
                new OutageScenario(
                        "zone-killed",
                        "a zone with a broker, a failover service and a standby is killed",
                        run -> loseStandbys(run, run::kill)),
                new OutageScenario(
                        "zone-cut-off",
                        "a zone with a broker, a failover service and a standby is cut off silently",
                        run -> loseStandbys(run, run.testbed().partitions()::separate)),
                new OutageScenario(
                        "primary-zone-killed",
                        "a zone with a broker, a failover service and the primary is killed",
                        run -> losePrimaries(run, run::kill)),
                new OutageScenario(
                        "primary-zone-cut-off",
                        "a zone with a broker, a failover service and the primary is cut off silently",
                        run -> losePrimaries(run, run.testbed().partitions()::separate)));
    }

    private static void losePrimaryHost(OutageRun run) {
        WatchedCluster cluster = run.threeNodes();
        cluster.expect(Expectation.failover(Expectation.Loss.UNRECEIVED, HOST_LOSS_GAP));
        cluster.testbed().powerOff(cluster.primary());
        cluster.testbed().awaitSuccessorOf(cluster.primary());
    }

    private static void loseStandbys(OutageRun run, Consumer<List<NetworkHost>> fault) {
        int broker = run.leadingBroker();
        List<NetworkHost> zone = zone(run, broker, cluster -> {
            List<NodePlan> standbys = cluster.testbed().standbys();
            return standbys.get(Math.floorMod(run.seed(), standbys.size()));
        });
        fault.accept(zone);
        long begin = System.nanoTime();
        run.hold(LEASE);
        run.awaitKafkaLeases();
        run.testbed().note("leases renewed through Kafka after " + OutageRun.millisSince(begin) + " ms");
        run.hold(LEASE);
    }

    private static void losePrimaries(OutageRun run, Consumer<List<NetworkHost>> fault) {
        int broker = run.leadingBroker();
        List<NetworkHost> zone = zone(run, broker, WatchedCluster::primary);
        AtomicLong faultNanos = new AtomicLong();
        long kafkaNanos = run.kafka().measureRecovery(broker, () -> {
            run.replicated()
                    .forEach(cluster ->
                            cluster.expect(Expectation.failover(Expectation.Loss.UNRECEIVED, Duration.ZERO)));
            faultNanos.set(System.nanoTime());
            fault.accept(zone);
        });
        for (WatchedCluster cluster : run.replicated()) {
            cluster.testbed().awaitSuccessorOf(cluster.primary());
            cluster.testbed()
                    .note("Kafka accepted writes after " + (kafkaNanos - faultNanos.get()) / 1_000_000 + " ms");
            cluster.checkDuration(
                    "from then until writable",
                    (cluster.firstWriteElsewhereNanos() - kafkaNanos) / 1_000_000,
                    AFTER_KAFKA_RECOVERS);
        }
    }

    private static List<NetworkHost> zone(OutageRun run, int broker, Function<WatchedCluster, NodePlan> node) {
        List<NetworkHost> zone = new ArrayList<>();
        run.replicated().forEach(cluster -> zone.add(cluster.testbed().netHost(node.apply(cluster))));
        zone.add(run.host(Fleet.brokerName(broker)));
        zone.add(run.host(run.testbed().failovers().getFirst().name()));
        return zone;
    }
}
