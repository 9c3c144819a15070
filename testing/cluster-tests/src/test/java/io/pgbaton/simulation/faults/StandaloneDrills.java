package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.SimulationSettings;
import io.pgbaton.simulation.Violation;
import io.pgbaton.simulation.kafka.SimulatedKafka;
import java.time.Duration;
import java.util.List;

/// The drills for a primary without an electable standby (rule L9).
final class StandaloneDrills {

    private static final Duration LONG = Duration.ofSeconds(90);
    private static final Duration OUTAGE = Duration.ofMinutes(2);

    private final SimulatedCluster cluster;
    private final CorrelatedFaults correlated;
    private final SimulatedHost primary;
    private final List<SimulatedHost> standbys;

    StandaloneDrills(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.correlated = new CorrelatedFaults(cluster, new Faults(cluster, List.of()));
        this.primary = cluster.host(cluster.primary());
        this.standbys = cluster.hosts().stream().filter(host -> host != primary).toList();
    }

    /// Every standby is gone, and then Kafka is down. The primary must keep running.
    void withoutKafka() {
        loseStandbys();
        cluster.run(Duration.ofSeconds(2));
        expectToSurviveKafkaOutage();
        standbys.forEach(SimulatedHost::boot);
    }

    /// The view that removes the last standby is the last one before Kafka fails.
    void kafkaFailsAfterLastStandby() {
        loseStandbys();
        stopDecisions();
        expectToSurviveKafkaOutage();
        standbys.forEach(SimulatedHost::boot);
    }

    /// The view that completes a failover to the only standby is the last one before Kafka fails.
    void kafkaFailsAfterFailover() {
        List<SimulatedHost> lost = standbys.subList(1, standbys.size());
        lost.forEach(SimulatedHost::powerOff);
        cluster.run(Duration.ofSeconds(15));
        primary.server().kill();
        cluster.runUntil(_ -> !(cluster.view().phase() instanceof Phase.Steady), LONG);
        cluster.runUntil(_ -> cluster.view().phase() instanceof Phase.Steady, LONG);
        stopDecisions();
        expectToSurviveKafkaOutage();
        lost.forEach(SimulatedHost::boot);
    }

    /// The standbys return and become electable, but the standalone primary never reads that and is then cut off.
    void standbyUnacknowledged() {
        loseStandbys();
        cluster.run(Duration.ofSeconds(2));
        cluster.network().cut(SimulatedKafka.ADDRESS, primary.address());
        standbys.forEach(SimulatedHost::boot);
        cluster.reaches(_ -> hasElectableStandby(), Duration.ofSeconds(20));
        cluster.isolate(primary.node());
        cluster.run(SimulationSettings.GRACE.plusSeconds(20));
    }

    private void loseStandbys() {
        standbys.forEach(SimulatedHost::powerOff);
        cluster.runUntil(_ -> !hasElectableStandby(), LONG);
    }

    private boolean hasElectableStandby() {
        return cluster.view().members().stream()
                .anyMatch(member -> member.electable() && !member.node().equals(primary.node()));
    }

    /// Stops the failover services, and lets the agents read the last view.
    private void stopDecisions() {
        cluster.services().members().forEach(service -> correlated.stop(service, OUTAGE.toNanos()));
        cluster.run(Duration.ofSeconds(2));
    }

    private void expectToSurviveKafkaOutage() {
        SimulatedHost current = cluster.host(cluster.primary());
        correlated.stallKafka(OUTAGE.toNanos());
        if (cluster.reaches(_ -> !current.server().isWritable(), OUTAGE.plusSeconds(10))) {
            throw new Violation("V1: the healthy primary was stopped: " + cluster.condition());
        }
    }
}
