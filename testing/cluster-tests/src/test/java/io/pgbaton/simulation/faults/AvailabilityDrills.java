package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.policy.PolicySetting;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.Violation;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// The drills for routine events that must cause no outage (rules L11 to L13, F13, T1 to T3, C3).
final class AvailabilityDrills {

    private static final long SECOND = 1_000_000_000L;

    private final SimulatedCluster cluster;
    private final Faults faults;
    private final SimulatedHost primary;
    private final List<SimulatedHost> standbys;

    AvailabilityDrills(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.faults = new Faults(cluster, List.of());
        this.primary = cluster.host(cluster.primary());
        this.standbys = cluster.hosts().stream().filter(host -> host != primary).toList();
        run(3);
    }

    void agentPaused() {
        primary.agent().program().stop();
        staysWritable(cluster.chance().between(4, 40));
        primary.agent().program().resume();
        staysWritable(15);
        primary.agent().program().stop();
        await(this::isStandbyWritable, 90);
        primary.agent().program().resume();
    }

    void rollingReboot() {
        for (int round = 0; round < 2; round++) {
            faults.shutDown(cluster.host(cluster.primary()), 6 * SECOND, 10 * SECOND);
            run(40);
        }
        if (cluster.view().policy().failedOver().isPresent()
                || cluster.invariants().lostCommits() > 0) {
            throw new Violation("F13: a clean shutdown caused a failover: " + cluster.condition());
        }
    }

    void rebootsWithoutKafka() {
        cluster.kafka().up(false);
        faults.shutDown(standbys.getFirst(), 4 * SECOND, 60 * SECOND);
        staysWritable(70);
        await(() -> standbys.getFirst().server().receiver().streams(), 10);
        for (int round = 0; round < 2; round++) {
            faults.loseHost(primary, 5 * SECOND);
            await(primary.server()::isWritable, 30);
            await(
                    () -> standbys.stream()
                            .allMatch(host -> host.server().receiver().streams()),
                    20);
            staysWritable(10);
        }
        cluster.kafka().up(true);
        staysWritable(30);
    }

    /// The standbys return to Kafka, while the primary runs on their absence.
    void excusedStandbysReturn() {
        faults.cutFromKafka(primary);
        standbys.forEach(host -> faults.shutDown(host, 4 * SECOND, 10 * SECOND));
        run(8);
        faults.cutFromPeers(primary);
        run(60);
    }

    /// Kafka has the release of a primary that then resumes, and returns only for the standbys.
    void resumesAfterRelease() {
        cluster.services().members().forEach(service -> service.lag(25 * SECOND));
        primary.server().kill();
        run(1);
        faults.cutFromKafka(primary);
        if (cluster.chance().percent(50)) {
            faults.cutFromPeers(primary);
        }
        run(120);
    }

    /// The failover service reads the release just after the primary has resumed and been cut off.
    void cutOffAfterConsent() {
        primary.server().kill();
        cluster.services()
                .members()
                .forEach(service -> service.lag(cluster.chance().millis(4_200, 5_000)));
        cluster.run(Duration.ofMillis(200));
        faults.cutFromKafka(primary);
        cluster.services().members().forEach(service -> service.lag(0));
        cluster.reaches(_ -> primary.agent().terms().holdsLease(), Duration.ofSeconds(6));
        faults.cutFromPeers(primary);
        run(40);
    }

    void emergencyPromotion() {
        cluster.kafka().up(false);
        primary.powerOff();
        run(6);
        SimulatedHost chosen = standbys.stream()
                .max(Comparator.comparingLong(host -> host.server().files().wal.end()))
                .orElseThrow();
        chosen.agent().terms().force(Set.of(primary.node()));
        await(chosen.server()::isWritable, 10);
        if (cluster.chance().percent(50)) {
            primary.boot();
        }
        run(20);
        cluster.kafka().up(true);
        if (cluster.reaches(_ -> !chosen.server().isWritable(), Duration.ofSeconds(30))
                || !cluster.view().isPrimary(chosen.node())) {
            throw new Violation("T3: the emergency promotion was not adopted: " + cluster.condition());
        }
        primary.boot();
    }

    /// The primary survives an interruption, and later loses Kafka and then its peers, which may reboot.
    void longLease() {
        faults.setPolicy(PolicySetting.preset("tolerant"));
        staysWritable(5);
        cluster.isolate(primary.node());
        staysWritable(10);
        cluster.heal(primary.node());
        staysWritable(20);
        faults.cutFromKafka(primary);
        staysWritable(35);
        faults.cutFromPeers(primary);
        if (cluster.chance().percent(50)) {
            standbys.forEach(host -> faults.loseHost(host, SECOND));
        }
        run(40);
    }

    /// The primary is cut off before it reads the shorter lease.
    void leaseShortened() {
        faults.setPolicy(Map.of("lease", "30s"));
        standbys.forEach(host -> cluster.network().cut(primary.address(), host.address()));
        run(3);
        faults.setPolicy(Map.of("lease", "2s"));
        cluster.isolate(primary.node());
        run(40);
    }

    /// The primary may be cut off before it reads that the cluster is attached again.
    void detached() {
        cluster.submit(new Request.DetachCluster());
        staysWritable(5);
        cluster.isolate(primary.node());
        staysWritable(60);
        cluster.heal(primary.node());
        staysWritable(10);
        cluster.submit(new Request.AttachCluster(null));
        if (cluster.chance().percent(50)) {
            cluster.isolate(primary.node());
        }
        staysWritable(60);
        cluster.heal(primary.node());
        staysWritable(20);
    }

    private boolean isStandbyWritable() {
        return standbys.stream().anyMatch(host -> host.server().isWritable());
    }

    private void staysWritable(long seconds) {
        if (cluster.reaches(_ -> !primary.server().isWritable(), Duration.ofSeconds(seconds))) {
            throw new Violation("V1: the healthy primary was stopped: " + cluster.condition());
        }
    }

    private void await(BooleanSupplier condition, long seconds) {
        cluster.runUntil(_ -> condition.getAsBoolean(), Duration.ofSeconds(seconds));
    }

    private void run(long seconds) {
        cluster.run(Duration.ofSeconds(seconds));
    }
}
