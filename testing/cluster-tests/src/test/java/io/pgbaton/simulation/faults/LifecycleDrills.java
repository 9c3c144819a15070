package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.SimulationSettings;
import io.pgbaton.simulation.Violation;
import java.time.Duration;
import java.util.List;

/// The drills for re-registration, removal and the restart in place (rules C1, C2).
final class LifecycleDrills {

    private static final Duration LONG = Duration.ofSeconds(90);

    private final SimulatedCluster cluster;
    private final DataDirectories directories;
    private final Faults faults;
    private final SimulatedHost primary;
    private final List<SimulatedHost> standbys;

    LifecycleDrills(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.directories = new DataDirectories(cluster);
        this.faults = new Faults(cluster, List.of());
        this.primary = cluster.host(cluster.primary());
        this.standbys = cluster.hosts().stream().filter(host -> host != primary).toList();
    }

    /// A standalone primary is cut off but running, and an operator tries to register a restored node.
    void registeredWhileCutOff() {
        SimulatedHost restored = standbys.getFirst();
        isolateStandalonePrimary();
        directories.restore(restored);
        cluster.submit(new Request.ReregisterPrimary(restored.node(), null));
        run(20_000, 22_000);
        directories.discard(restored);
    }

    /// The same, but the operator tries to remove the cluster and to register a standby under its name.
    void removedWhileCutOff() {
        isolateStandalonePrimary();
        cluster.submit(new Request.RemoveCluster(null));
        run(8_000, 10_000);
        cluster.submit(new Request.RegisterPrimary(standbys.getFirst().node()));
        run(3_000, 5_000);
    }

    private void isolateStandalonePrimary() {
        standbys.forEach(SimulatedHost::powerOff);
        cluster.runUntil(each -> each.view().policy().leaseTerms().standalone(), LONG);
        run(2_000, 3_000);
        cluster.isolate(primary.node());
        standbys.forEach(SimulatedHost::boot);
        run(8_000, 9_000);
    }

    /// The standbys start a point-in-time recovery, and the primary is lost while they are still electable.
    void standbysRestored() {
        run(1_000, 3_000);
        standbys.forEach(directories::restore);
        run(1_500, 3_000);
        primary.powerOff();
        run(8_000, 12_000);
        primary.boot();
        cluster.runUntil(_ -> primary.server().isWritable(), LONG);
        standbys.forEach(directories::discard);
    }

    /// The restored primary is lost just before the standbys return with the WAL that the recovery discarded.
    void oldHistoryReturns() {
        recoverPrimaryAlone();
        run(0, 2_000);
        primary.powerOff();
        standbys.forEach(SimulatedHost::boot);
        run(40_000, 45_000);
        primary.boot();
    }

    /// The primary is restored and registered before the standbys' connections to its former server time out. Then
    /// it is lost.
    void restoredUnnoticed() {
        cluster.submit(new Request.Pause("restore", null));
        run(2_000, 3_000);
        faults.cutFromPeers(primary);
        directories.restore(primary);
        cluster.runUntil(_ -> primary.server().isUp() && primary.server().isAtTarget(), LONG);
        run(100, 600);
        cluster.submit(new Request.ReregisterPrimary(primary.node(), null));
        cluster.runUntil(each -> primary.server().isWritable() && each.view().phase() instanceof Phase.Steady, LONG);
        cluster.submit(new Request.Resume());
        run(1_000, 2_000);
        primary.powerOff();
        run(40_000, 45_000);
        primary.boot();
    }

    /// Kafka loses its data while the restored primary cannot reach it, and the standbys offer the view from before
    /// the registration (rule O6).
    void oldViewReturns() {
        recoverPrimaryAlone();
        run(2_000, 4_000);
        faults.cutFromKafka(primary);
        new CorrelatedFaults(cluster, faults).loseKafkaData(cluster.chance().millis(500, 2_000), true);
        run(2_000, 3_000);
        standbys.forEach(SimulatedHost::boot);
        run(45_000, 50_000);
    }

    /// A registered primary loses Kafka as soon as it is writable. It must keep running (rule L9).
    void registeredBeforeOutage() {
        registerPrimaryAlone();
        cluster.runUntil(_ -> primary.server().isWritable(), LONG);
        faults.cutFromKafka(primary);
        run(40_000, 45_000);
        if (!primary.server().isWritable()) {
            throw new Violation("L9: a primary without standbys stopped after its registration");
        }
        standbys.forEach(SimulatedHost::boot);
    }

    private void recoverPrimaryAlone() {
        registerPrimaryAlone();
        cluster.runUntil(each -> primary.server().isWritable() && each.view().phase() instanceof Phase.Steady, LONG);
    }

    private void registerPrimaryAlone() {
        run(2_000, 3_000);
        standbys.forEach(SimulatedHost::powerOff);
        directories.restore(primary);
        run(3_000, 4_000);
        cluster.submit(new Request.ReregisterPrimary(primary.node(), null));
    }

    /// The standbys lack a bulk load, and the primary's host is lost during a restart in place.
    void lostDuringRestart() {
        faults.cutFromPeers(primary);
        primary.server().load(3 * SimulationSettings.MAXIMUM_LAG);
        run(600, 1_000);
        cluster.submit(new Request.ServeNode(primary.node(), ServiceAction.RESTART));
        cluster.runUntil(each -> each.view().phase() instanceof Phase.Freezing, LONG);
        primary.powerOff();
        run(15_000, 20_000);
        primary.boot();
    }

    /// The standbys receive nothing while the primary shuts down for a switchover. No commit may be lost, whether
    /// or not they can fetch the WAL tail.
    void detachedDuringSwitchover() {
        standbys.forEach(standby -> cluster.network().cut(primary.address(), standby.address()));
        run(600, 900);
        cluster.submit(new Request.Switchover(null));
        cluster.runUntil(
                each -> each.view().phase() instanceof Phase.Freezing
                        || each.view().phase() instanceof Phase.Promoting,
                LONG);
        if (cluster.chance().percent(50)) {
            cluster.network().heal();
        }
        requireLosslessSwitchover();
    }

    /// The standbys have all WAL that the primary's agent has observed, but not the commits just before the shutdown.
    void detachedBeforeShutdown() {
        cluster.submit(new Request.Switchover(null));
        run(40, 100);
        faults.cutFromPeers(primary);
        requireLosslessSwitchover();
    }

    private void requireLosslessSwitchover() {
        run(8_000, 10_000);
        // with synchronous replication, the invariants protect the confirmed commits
        if (cluster.view().policy().commitsWaitFor().isEmpty()
                && cluster.invariants().lostCommits() > 0) {
            throw new Violation("F5a: a switchover lost " + cluster.invariants().lostCommits() + " commits");
        }
    }

    private void run(long minMillis, long maxMillis) {
        cluster.run(Duration.ofNanos(cluster.chance().millis(minMillis, maxMillis)));
    }
}
