package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.SimulationSettings;
import io.pgbaton.simulation.Violation;
import io.pgbaton.simulation.kafka.SimulatedKafka;
import io.pgbaton.simulation.node.NodeDisk;
import io.pgbaton.simulation.node.SimulatedWitness;
import io.pgbaton.simulation.runtime.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The drills for the rules that keep a cluster safe and writable while its control plane fails (L8, F5b, O6).
final class ControlPlaneDrills {

    private static final Duration LONG = Duration.ofSeconds(90);

    private final SimulatedCluster cluster;
    private final SeededRandom chance;
    private final Faults faults;
    private final CorrelatedFaults correlated;
    private final SimulatedHost primary;
    private final List<SimulatedHost> standbys;

    ControlPlaneDrills(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.chance = cluster.chance();
        this.faults = new Faults(cluster, List.of());
        this.correlated = new CorrelatedFaults(cluster, faults);
        this.primary = cluster.host(cluster.primary());
        this.standbys = cluster.hosts().stream().filter(host -> host != primary).toList();
    }

    /// A zone with a standby is lost. The primary must keep running.
    void zoneLost() {
        ensureThreeVoters();
        correlated.loseZone(standbys.getLast(), cluster.services().members().getFirst(), chance.millis(0, 9_000));
        expectNoInterruption(Duration.ofSeconds(60));
    }

    /// The service is further behind than the promotion timeout. A successful promotion must not be declared
    /// failed.
    void serviceOverloaded() {
        cluster.services().members().forEach(service -> service.lag(chance.millis(35_000, 40_000)));
        cluster.run(Duration.ofSeconds(45));
        primary.powerOff();
        cluster.run(Duration.ofMinutes(4));
        if (cluster.decisions().stream()
                .anyMatch(decision -> decision instanceof Decision.ViewChanged changed
                        && changed.reason() == Reason.PROMOTION_TIMED_OUT)) {
            throw new Violation("O7: a promotion timed out because the service was behind");
        }
        primary.boot();
    }

    /// The primary's host is lost while the standbys skip heartbeats. The election must open within about a lease.
    void quietHostLost() {
        Term term = cluster.view().term();
        cluster.run(Duration.ofNanos(chance.millis(12_000, 15_000)));
        if (!cluster.view().term().equals(term)) {
            throw new Violation("O8: an election opened although the primary kept reporting");
        }
        long version = cluster.view().version();
        primary.powerOff();
        if (!cluster.reaches(_ -> cluster.view().version() > version, Duration.ofSeconds(4))) {
            throw new Violation("L10: the gap between the standbys' heartbeats was taken for a Kafka stall");
        }
        cluster.run(Duration.ofSeconds(5));
        primary.boot();
    }

    /// The primary and a bare majority lose Kafka and the other voters, which elect a new primary.
    void majorityCutOff() {
        ensureThreeVoters();
        SimulatedHost candidate = standbys.getLast();
        cluster.network().cut(primary.address(), candidate.address());
        cluster.network().cut(candidate.address(), primary.address());
        cluster.hosts().stream().filter(host -> host != candidate).forEach(faults::cutFromKafka);
        cluster.witnesses().forEach(witness -> cutBoth(address(witness), SimulatedKafka.ADDRESS));
        cluster.run(SimulationSettings.GRACE.plusSeconds(20));
    }

    /// The primary loses everything but the witness, and later the witness too.
    void witnessLostLast() {
        if (cluster.witnesses().isEmpty()) {
            cluster.addWitness();
        }
        faults.cutFromPeers(primary);
        faults.cutFromKafka(primary);
        cluster.run(Duration.ofNanos(chance.millis(4_000, 12_000)));
        cluster.isolate(primary.node());
        cluster.run(Duration.ofSeconds(5));
    }

    /// The witness promises, loses that promise with its state directory, and reaches the primary again. Meanwhile
    /// the standby, whose grants kept the primary running, promises too.
    void voterForgets() {
        SimulatedWitness witness = cluster.witnesses().isEmpty()
                ? cluster.addWitness()
                : cluster.witnesses().getFirst();
        cluster.run(Duration.ofSeconds(2));
        NodeDisk.Snapshot before = witness.disk().copy();
        faults.cutFromKafka(primary);
        cutBoth(primary.address(), address(witness));
        cluster.run(Duration.ofSeconds(5));
        cutBoth(address(witness), SimulatedKafka.ADDRESS);
        witness.disk().restore(before);
        witness.start();
        cluster.network().restore(primary.address(), address(witness));
        cluster.network().restore(address(witness), primary.address());
        faults.cutFromPeers(primary);
        cluster.run(Duration.ofSeconds(10));
    }

    /// The primary's host and every failover service fail together. The standbys are up to date and must take over.
    void primaryAndServicesLost() {
        cluster.run(Duration.ofSeconds(3));
        primary.powerOff();
        correlated.loseHostAndServices(primary, chance.millis(25_000, 40_000));
        cluster.runUntil(_ -> standbys.stream().anyMatch(host -> host.server().isWritable()), LONG);
        primary.boot();
    }

    /// The same, after a bulk load that reached no standby. None may be promoted.
    void lagAndServicesLost() {
        cluster.run(Duration.ofSeconds(3));
        faults.cutFromPeers(primary);
        primary.server().load(3 * SimulationSettings.MAXIMUM_LAG);
        cluster.run(Duration.ofNanos(chance.millis(2_000, 3_000)));
        primary.powerOff();
        correlated.loseHostAndServices(primary, chance.millis(25_000, 40_000));
        cluster.run(Duration.ofSeconds(55));
        primary.boot();
    }

    /// The primary has only the Kafka route, and loses it just before another service takes over.
    void ownerChangesLate() {
        faults.cutFromPeers(primary);
        cluster.run(Duration.ofNanos(chance.millis(5_000, 5_800)));
        faults.cutFromKafka(primary);
        cluster.services().members().forEach(service -> {
            service.restart();
            cluster.services().start(service);
        });
        cluster.run(Duration.ofSeconds(8));
    }

    /// Kafka comes back empty. The primary must keep running, and the next failover must work.
    void kafkaDataLost() {
        correlated.loseKafkaData(chance.millis(1_000, 20_000), chance.percent(50));
        expectNoInterruption(Duration.ofSeconds(40));
        cluster.runUntil(SimulatedCluster::isHealthy, Duration.ofSeconds(20));
        primary.powerOff();
        cluster.runUntil(_ -> standbys.stream().anyMatch(host -> host.server().isWritable()), LONG);
        primary.boot();
    }

    /// After a failover Kafka comes back empty, and only the former primary, with its outdated view, can reach it.
    void staleViewOffered() {
        cluster.run(Duration.ofSeconds(3));
        cluster.isolate(primary.node());
        cluster.runUntil(_ -> standbys.stream().anyMatch(host -> host.server().isWritable()), LONG);
        cluster.run(Duration.ofSeconds(3));
        standbys.forEach(faults::cutFromKafka);
        cluster.witnesses().forEach(witness -> cutBoth(address(witness), SimulatedKafka.ADDRESS));
        correlated.loseKafkaData(chance.millis(500, 2_000), true);
        cluster.network().restore(primary.address(), SimulatedKafka.ADDRESS);
        cluster.network().restore(SimulatedKafka.ADDRESS, primary.address());
        cluster.run(Duration.ofSeconds(25));
    }

    /// The synchronous set changes to a standby that receives nothing. Kafka comes back empty before that standby
    /// has the earlier commits, and then the primary is lost.
    void setChangeRestored() {
        SimulatedHost late = standbys.getFirst();
        cluster.network().slow(primary.address(), late.address(), chance.millis(1_000, 3_000));
        standbys.stream().skip(1).forEach(faults::cutFromKafka);
        cluster.reaches(_ -> waitsOnlyFor(late), Duration.ofSeconds(20));
        cluster.run(Duration.ofMillis(50));
        cluster.network().cut(primary.address(), late.address());
        correlated.loseKafkaData(chance.millis(100, 300), true);
        cluster.reaches(_ -> !cluster.decisions().isEmpty(), Duration.ofSeconds(20));
        primary.powerOff();
        cluster.run(Duration.ofSeconds(40));
        cluster.network().heal();
        primary.boot();
    }

    /// Kafka comes back empty while a second agent with the primary's node ID reports every term as released.
    void secondAgentDuringRestore() {
        cluster.run(Duration.ofSeconds(3));
        Term term = cluster.view().term();
        DuplicateAgent duplicate = DuplicateAgent.fenced(cluster.scheduler(), cluster.kafka(), primary.node());
        duplicate.sendHeartbeats(Long.MAX_VALUE);
        correlated.loseKafkaData(chance.millis(500, 2_000), true);
        expectNoInterruption(Duration.ofSeconds(30));
        duplicate.stop();
        if (cluster.view().term().isAbove(term)) {
            throw new Violation("D2: a second agent caused an election after the view was restored");
        }
    }

    /// Power and Kafka's data are lost when a new standby has adopted its first view, which no other node has read.
    void newClusterLosesLog() {
        SimulatedHost joining = cluster.addStandby();
        // keeps the periodic update from storing an earlier view
        joining.disk().full = true;
        cluster.runUntil(each -> each.view().member(joining.node()).isPresent(), LONG);
        cluster.run(Duration.ofMillis(20));
        long shared = cluster.view().version();
        cluster.hosts().stream()
                .filter(host -> host != joining)
                .forEach(host -> cluster.network().cut(SimulatedKafka.ADDRESS, host.address()));
        cluster.submit(new Request.LabelCluster(Map.of("zone", "a"), List.of()));
        cluster.runUntil(each -> each.view().version() > shared, LONG);
        joining.disk().full = false;
        cluster.runUntil(_ -> joining.disk().standing.view() > shared, LONG);
        correlated.losePower(chance.millis(5_000, 10_000));
        correlated.loseKafkaData(chance.millis(500, 2_000), true);
        cluster.network().heal();
        cluster.run(Duration.ofSeconds(25));
    }

    private boolean waitsOnlyFor(SimulatedHost standby) {
        return cluster.view()
                .policy()
                .commitsWaitFor()
                .filter(set -> set.standbys().equals(List.of(standby.node())))
                .isPresent();
    }

    private void ensureThreeVoters() {
        if (standbys.size() + cluster.witnesses().size() < 2) {
            cluster.addWitness();
        }
        cluster.run(Duration.ofSeconds(2));
    }

    private void expectNoInterruption(Duration time) {
        if (cluster.reaches(_ -> !primary.server().isWritable(), time)) {
            throw new Violation("V1: the healthy primary was stopped: " + cluster.condition());
        }
    }

    private void cutBoth(String one, String other) {
        cluster.network().cut(one, other);
        cluster.network().cut(other, one);
    }

    private static String address(SimulatedWitness witness) {
        return "n" + witness.node();
    }
}
