package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.SimulationSettings;
import io.pgbaton.simulation.Violation;
import io.pgbaton.simulation.kafka.SimulatedKafka;
import io.pgbaton.simulation.postgres.Wal;
import io.pgbaton.simulation.runtime.Program;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The drills for the choice of a candidate (rules F4, F5, O4). Each adds a standby to the cluster.
final class ElectionDrills {

    private static final Duration LONG = Duration.ofSeconds(90);

    private final SimulatedCluster cluster;
    private final SimulatedHost primary;
    private final List<SimulatedHost> others;
    private final SimulatedHost added;

    ElectionDrills(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.primary = cluster.host(cluster.primary());
        this.others = cluster.hosts().stream().filter(host -> host != primary).toList();
        this.added = cluster.addStandby();
        cluster.runUntilAllStreaming();
    }

    /// The partition's owner is suspended before it writes its choice, and the chosen node is lost. If there is a
    /// second service, it chooses another node for the same term. The first owner then resumes.
    void ownerSuspended() {
        List<Program> services = cluster.services().members().stream()
                .map(service -> service.link().program())
                .toList();
        List<SimulatedHost> chosen = new ArrayList<>();
        cluster.services().members().forEach(one -> one.suspendAtPromotion(node -> chosen.add(cluster.host(node))));
        primary.powerOff();
        cluster.runUntil(_ -> !chosen.isEmpty(), LONG);
        chosen.getFirst().powerOff();
        // the next owner must take over too late to read the lost node's promise
        List<Program> waiting = services.stream().filter(Program::isRunning).toList();
        waiting.forEach(Program::stop);
        run(5_000, 6_000);
        waiting.forEach(Program::resume);
        // with two voters lost, the election may wait for the grace period
        run(40_000, 45_000);
        chosen.getFirst().boot();
        run(100, 2_000);
        services.forEach(Program::resume);
        run(500, 4_000);
        primary.boot();
    }

    /// The primary crashes and releases its lease, so one promise is enough. All standbys respond after the election
    /// timeout, and the one with the least WAL responds first.
    void promisesLate() {
        cluster.run(Duration.ofSeconds(8));
        writeOnlyTo(others, List.of(added));
        added.server().program().stop();
        others.forEach(standby -> standby.server().program().stop());
        primary.server().kill();
        cluster.runUntil(_ -> cluster.view().phase() instanceof Phase.Freezing freezing && freezing.released(), LONG);
        primary.powerOff();
        run(1_100, 1_300);
        added.server().program().resume();
        run(200, 300);
        others.forEach(standby -> standby.server().program().resume());
        awaitSuccessor();
        if (cluster.primary().equals(added.node())) {
            throw new Violation("F4: the first promise decided, although a running standby had more WAL");
        }
    }

    /// The primary is lost before it adopts a larger synchronous set, whose new member has the most WAL.
    void setGrows() {
        run(2_000, 3_000);
        cluster.network().cut(SimulatedKafka.ADDRESS, primary.address());
        // with asynchronous replication, this wait expires and an ordinary failover follows
        cluster.reaches(_ -> isSynchronous(added), Duration.ofSeconds(5));
        writeOnlyTo(List.of(added), others);
        primary.powerOff();
        awaitSuccessor();
    }

    /// The only standby that confirms commits is restored from a backup. The failover services restart, so that only
    /// its agent knows that when the primary is lost.
    void confirmerRestored() {
        others.forEach(standby -> cluster.network().cut(primary.address(), standby.address()));
        run(20_000, 21_000);
        added.disk().backup = added.server().files().copy();
        run(2_000, 3_000);
        new DataDirectories(cluster).discard(added);
        cluster.runUntil(_ -> added.disk().backup == null, LONG);
        cluster.network().cut(primary.address(), added.address());
        run(25_000, 26_000);
        cluster.services().restartAll();
        run(10_000, 11_000);
        primary.server().kill();
        run(100, 200);
        primary.powerOff();
        run(20_000, 21_000);
        primary.boot();
    }

    /// The host of the only standby that confirms commits is reverted to a snapshot, and the primary is lost. The
    /// failover services restart after the standby has reported its lower position.
    void confirmerReverted() {
        others.forEach(standby -> cluster.network().cut(primary.address(), standby.address()));
        run(20_000, 21_000);
        Consumer<Wal> revert = new DataDirectories(cluster).snapshotOf(added);
        run(2_000, 3_000);
        cluster.network().cut(primary.address(), added.address());
        Wal reported = added.server().files().wal.until(added.server().applied());
        run(1_000, 1_200);
        revert.accept(reported);
        primary.powerOff();
        cluster.services().members().forEach(service -> service.link().program().stop());
        run(5_000, 6_000);
        cluster.services().restartAll();
        run(40_000, 41_000);
        primary.boot();
    }

    /// The successor copies the WAL of a crashed primary, and is lost before any other node has reached its timeline.
    /// Only the former primary still has that WAL.
    void successorLostAlone() {
        run(8_000, 9_000);
        List<SimulatedHost> standbys =
                cluster.hosts().stream().filter(host -> host != primary).toList();
        standbys.forEach(standby -> standby.server().program().stop());
        primary.server().load(SimulationSettings.MAXIMUM_LAG / 10);
        primary.server().kill();
        Wal written = primary.server().files().wal;
        run(100, 200);
        standbys.forEach(standby -> standby.server().program().resume());
        cluster.runUntil(_ -> standbys.stream().anyMatch(host -> host.server().isWritable()), LONG);
        SimulatedHost successor = cluster.host(cluster.view().primary().orElseThrow());
        boolean inherited = successor.server().files().wal.contains(written);
        cluster.hosts().forEach(host -> cluster.network().cut(successor.address(), host.address()));
        run(1_500, 2_000);
        successor.powerOff();
        if (cluster.reaches(
                        _ -> cluster.hosts().stream()
                                .anyMatch(host -> host.server().isWritable()),
                        LONG)
                && inherited
                && cluster.hosts().stream()
                        .map(SimulatedHost::server)
                        .anyMatch(server ->
                                server.isWritable() && !server.files().wal.contains(written))) {
            throw new Violation("E1: a standby was promoted past WAL that the former primary had");
        }
        successor.boot();
    }

    private boolean isSynchronous(SimulatedHost standby) {
        return cluster.view()
                .policy()
                .commitsWaitFor()
                .filter(set -> set.has(standby.node()))
                .isPresent();
    }

    private void writeOnlyTo(List<SimulatedHost> ahead, List<SimulatedHost> behind) {
        behind.forEach(standby -> cluster.network().cut(primary.address(), standby.address()));
        primary.server().load(SimulationSettings.MAXIMUM_LAG / 10);
        long end = primary.server().files().wal.end();
        cluster.runUntil(
                _ -> ahead.stream()
                        .allMatch(standby -> standby.server().files().wal.end() >= end),
                LONG);
    }

    private void awaitSuccessor() {
        cluster.runUntil(_ -> !cluster.primary().equals(primary.node()), LONG);
        primary.boot();
    }

    private void run(long minMillis, long maxMillis) {
        cluster.run(Duration.ofNanos(cluster.chance().millis(minMillis, maxMillis)));
    }
}
