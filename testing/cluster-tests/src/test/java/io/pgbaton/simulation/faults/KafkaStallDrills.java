package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.Violation;
import io.pgbaton.simulation.runtime.SeededRandom;
import io.pgbaton.simulation.service.SimulatedService;
import java.time.Duration;
import java.util.List;

/// The drills for a primary that is silent after a Kafka stall (rules F1a, O1).
final class KafkaStallDrills {

    private final SimulatedCluster cluster;
    private final SeededRandom chance;
    private final Faults faults;
    private final CorrelatedFaults correlated;
    private final SimulatedHost primary;

    KafkaStallDrills(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.chance = cluster.chance();
        this.faults = new Faults(cluster, List.of());
        this.correlated = new CorrelatedFaults(cluster, faults);
        this.primary = cluster.host(cluster.primary());
    }

    /// The primary's zone is lost, with or without the owning service. The election must not wait another lease
    /// after Kafka has recovered. If `heldBack` is true, Kafka commits the primary's last heartbeat only then.
    void primaryZoneLost(boolean heldBack) {
        cluster.run(Duration.ofSeconds(4));
        Term term = cluster.view().term();
        long stall = chance.millis(heldBack ? 11_000 : 8_000, 12_000);
        primary.powerOff();
        correlated.stallKafka(stall);
        if (chance.percent(50)) {
            restartServices();
        }
        cluster.run(Duration.ofNanos(stall));
        if (heldBack) {
            Heartbeat last = lastHeartbeat();
            Heartbeat.Beat next = new Heartbeat.Beat(
                    last.beat().boot(), last.beat().sequence() + 1, last.beat().intervalMillis());
            cluster.kafka().append(new Heartbeat(last.cluster(), last.node(), next, last.standing(), last.server()));
        }
        if (!cluster.reaches(_ -> cluster.view().term().isAbove(term), Duration.ofMillis(2_700))) {
            throw new Violation("F1a: the election waited for a primary that no voter could reach");
        }
        cluster.run(Duration.ofSeconds(5));
        primary.boot();
    }

    /// The server crashes during a stall, and its agent is the last to reconnect. The election must wait for that
    /// agent, which has the WAL tail.
    void primaryReconnectsLast() {
        // An older agent keeps the primary from resuming before the election (rule T1).
        SimulatedHost standby = cluster.hosts().stream()
                .filter(host -> host != primary)
                .findFirst()
                .orElseThrow();
        standby.disk().earlierRelease = true;
        standby.agent().program().kill();
        cluster.run(Duration.ofSeconds(8));
        long stall = chance.millis(8_000, 12_000);
        long version = cluster.view().version();
        correlated.stallKafka(stall);
        faults.cutFromKafka(primary);
        primary.server().kill();
        cluster.run(Duration.ofNanos(stall));
        if (cluster.reaches(_ -> cluster.view().version() > version, Duration.ofSeconds(2))) {
            throw new Violation("F1a: the election did not wait for a primary whose agent responds");
        }
    }

    /// The primary has only the Kafka route, which outlasts a short stall. It loses that route just before another
    /// service takes over.
    void ownerChangesAfterStall() {
        loseKafkaRouteAfterStall(600, 1_500);
        restartServices();
        cluster.run(Duration.ofSeconds(8));
    }

    /// The primary has only the Kafka route. It renews that route once after a short stall, and then loses it.
    void renewsOnceAfterStall() {
        loseKafkaRouteAfterStall(20, 60);
        cluster.run(Duration.ofSeconds(8));
    }

    private void loseKafkaRouteAfterStall(int minMillis, int maxMillis) {
        faults.cutFromPeers(primary);
        cluster.run(Duration.ofNanos(chance.millis(3_200, 4_000)));
        long stall = chance.millis(1_600, 1_800);
        correlated.stallKafka(stall);
        cluster.run(Duration.ofNanos(stall + chance.millis(minMillis, maxMillis)));
        faults.cutFromKafka(primary);
    }

    private Heartbeat lastHeartbeat() {
        return cluster.kafka().heartbeats().from(0, Integer.MAX_VALUE).records().stream()
                .filter(Heartbeat.class::isInstance)
                .map(Heartbeat.class::cast)
                .filter(heartbeat -> cluster.view().isPrimary(heartbeat.node()))
                .toList()
                .getLast();
    }

    private void restartServices() {
        for (SimulatedService service : cluster.services().members()) {
            service.restart();
            cluster.services().start(service);
        }
    }
}
