package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.access.ReadinessProbe;
import io.pgbaton.fleet.chaos.HostFleet;
import io.pgbaton.fleet.chaos.KafkaFaults;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.Testbed;
import io.pgbaton.fleet.hosts.NetworkHost;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// One run of a scenario: the fleet, a writing client for each cluster, and the faults that a script can inject.
public final class OutageRun implements AutoCloseable {

    private final HostFleet hosts;
    private final int seed;
    private final List<WatchedCluster> clusters = new ArrayList<>();
    private final KafkaOperator kafka;
    private final FailoverApi failover;

    OutageRun(HostFleet hosts, int seed) {
        this.hosts = hosts;
        this.seed = seed;
        this.kafka = new KafkaOperator(hosts.fleet());
        this.failover = new FailoverApi(hosts.fleet().login());
    }

    /// Runs `scenario`, repairs the fleet, and returns one result for each cluster.
    List<ScenarioResult> run(OutageScenario scenario, boolean shortened) {
        fleet().plan().clusters().forEach(cluster -> clusters.add(new WatchedCluster(hosts, cluster, shortened)));
        attempt(() -> scenario.script().accept(this));
        long begin = System.nanoTime();
        attempt(this::repair);
        long recoveryMillis = millisSince(begin);
        return clusters.stream()
                .map(cluster -> cluster.result(scenario, recoveryMillis))
                .toList();
    }

    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (FleetException e) {
            clusters.forEach(cluster -> cluster.fail(String.valueOf(e.getMessage())));
        }
    }

    private void repair() {
        clusters.forEach(cluster -> cluster.testbed().restore());
        fleet().awaitBrokers();
        awaitHealthy();
        clusters.forEach(cluster -> cluster.testbed().awaitWrites());
    }

    /// Waits until the fleet can survive another fault, and acknowledges failovers as an operator would.
    void awaitHealthy() {
        poll("every Kafka partition to be in sync on every broker", kafka::isFullyReplicated);
        for (ServiceInstance service : fleet().plan().failovers()) {
            poll(service.name() + " to become ready", new ReadinessProbe(service, fleet().login())::isReady);
        }
        for (ClusterPlan cluster : fleet().plan().clusters()) {
            poll(
                    "every standby of " + cluster.name() + " to stream",
                    () -> fleet().servers().isFullyStreaming(cluster));
            failover.rearm(cluster);
        }
    }

    Fleet fleet() {
        return hosts.fleet();
    }

    KafkaOperator kafka() {
        return kafka;
    }

    /// The API of the first failover service.
    FailoverApi failover() {
        return failover;
    }

    int seed() {
        return seed;
    }

    List<WatchedCluster> clusters() {
        return List.copyOf(clusters);
    }

    WatchedCluster threeNodes() {
        return clusters.getFirst();
    }

    /// The clusters that have a standby.
    List<WatchedCluster> replicated() {
        return clusters.stream()
                .filter(cluster -> !cluster.testbed().standbys().isEmpty())
                .toList();
    }

    /// For access to the components that all clusters share.
    Testbed testbed() {
        return threeNodes().testbed();
    }

    /// The ID of the broker that leads the three-node cluster's partition of the decision log.
    int leadingBroker() {
        KafkaFaults kafkaFaults = testbed().kafka();
        return kafkaFaults.leaderOfDecisions(kafkaFaults.partitionOfDecisions());
    }

    NetworkHost host(String component) {
        return hosts.network().host(component);
    }

    /// Kills every process on `victims` with one command.
    void kill(List<NetworkHost> victims) {
        Signal.KILL.sendTo(victims.stream()
                .flatMap(host -> host.namespace().processes().stream())
                .map(ProcessId::pid)
                .toList());
        victims.forEach(host -> host.namespace().killAll());
    }

    void poll(String what, BooleanSupplier condition) {
        testbed().poll(what, condition);
    }

    void hold(Duration duration) {
        testbed().hold(duration, duration);
    }

    /// Waits until every primary with a standby renews its lease through Kafka again. From then on, the grace
    /// period cannot expire.
    void awaitKafkaLeases() {
        for (WatchedCluster cluster : replicated()) {
            Host primary = fleet().host(cluster.primary());
            long before = primary.kafkaLeaseEnd();
            poll(
                    cluster.primary().label() + " to renew its lease through Kafka",
                    () -> primary.kafkaLeaseEnd() > before || cluster.hasPrimaryStopped());
        }
    }

    static long millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1_000_000;
    }

    @Override
    public void close() {
        clusters.forEach(WatchedCluster::close);
    }
}
