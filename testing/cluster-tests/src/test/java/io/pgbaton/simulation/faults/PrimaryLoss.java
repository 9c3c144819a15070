package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.SimulationSettings;
import io.pgbaton.simulation.Violation;
import io.pgbaton.simulation.postgres.DataFiles;
import io.pgbaton.simulation.postgres.Wal;
import io.pgbaton.simulation.runtime.SeededRandom;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Loses the primary of a healthy cluster under faults that do not end, and checks the election (rules E1 to E3).
///
/// The network works from the moment of the loss, so every running host is reachable.
public final class PrimaryLoss {

    private static final Duration BOUND = Duration.ofSeconds(150);

    /// A new owner reads 20 s of heartbeats (rule O1), and needs a few seconds to take over.
    private static final Duration REMEMBERED = Duration.ofSeconds(15);

    private final SimulatedCluster cluster;
    private final ClusterFeatures features;
    private final DataDirectories directories;
    private final SeededRandom chance;
    private final SimulatedHost primary;
    private final List<SimulatedHost> standbys;
    private boolean standbyRestored;
    private Optional<NodeId> impersonated = Optional.empty();

    private Optional<Revert> revert = Optional.empty();

    /// A standby whose machine was reverted to a snapshot with the WAL `kept`.
    private record Revert(NodeId node, Wal kept, long atNanos) {}

    private enum Kind {
        HOST_NEVER_RETURNS,
        LOST_WITH_KAFKA,
        SERVER_CRASHES,
        MACHINE_REVERTED
    }

    public PrimaryLoss(SimulatedCluster cluster, ClusterFeatures features) {
        this.cluster = cluster;
        this.features = features;
        this.directories = new DataDirectories(cluster);
        this.chance = cluster.chance();
        this.primary = cluster.host(cluster.primary());
        this.standbys = cluster.hosts().stream().filter(host -> host != primary).toList();
    }

    public void run() {
        if (chance.percent(15)) {
            features.retire(chance.of(standbys));
        }
        if (chance.percent(40)) {
            cluster.view().member(chance.of(standbys).node()).ifPresent(this::addOutsideFollower);
        }
        standbys.forEach(host -> host.disk().prePromoteSucceeds = chance.percent(70));
        Kind kind = chance.of(List.of(Kind.values()));
        boolean paused = (kind == Kind.SERVER_CRASHES || kind == Kind.MACHINE_REVERTED) && chance.percent(40);
        if (paused) {
            cluster.submit(new Request.Pause("maintenance", null));
        }
        Consumer<Wal> snapshot = directories.snapshotOf(primary);
        spreadPositions();
        if (primary.server().isWritable() && cluster.view().phase() instanceof Phase.Steady) {
            lose(kind, paused, snapshot);
        }
        repair();
    }

    private void addOutsideFollower(ClusterView.Member namesake) {
        OutsideFollower follower = new OutsideFollower(cluster, namesake);
        if (chance.percent(50) || primary.disk().earlierRelease) {
            follower.connectAsStandbyCluster();
        } else {
            impersonated = Optional.of(namesake.node());
            follower.connectAsForeignClient();
        }
    }

    /// Leaves the standbys at different positions, and may put one of them back to older data.
    private void spreadPositions() {
        SimulatedHost victim = chance.of(standbys);
        DataFiles backup = victim.server().files().copy();
        Consumer<Wal> snapshot = directories.snapshotOf(victim);
        runFor(2_000, 4_000);
        standbys.stream().filter(_ -> chance.percent(50)).forEach(this::disconnect);
        runFor(0, 1_500);
        if (chance.percent(30)) {
            standbyRestored = true;
            restore(victim, backup);
        } else if (chance.percent(15)) {
            standbyRestored = true;
            disconnect(victim);
            Wal reported = victim.server().files().wal.until(victim.server().applied());
            runFor(1_500, 2_000);
            snapshot.accept(reported);
            revert = Optional.of(
                    new Revert(victim.node(), backup.wal, cluster.scheduler().now()));
            if (chance.percent(50)) {
                runFor(3_000, 5_000);
                cluster.services().restartAll();
            }
        }
    }

    /// Has the agent clone from a backup. The failover services may forget the node's earlier position.
    private void restore(SimulatedHost standby, DataFiles backup) {
        cluster.network().restore(primary.address(), standby.address());
        standby.disk().backup = backup;
        cluster.submit(BusyDatabase.reinit(standby));
        if (!cluster.reaches(_ -> standby.disk().backup == null, Duration.ofMillis(500))) {
            directories.discard(standby);
            cluster.reaches(_ -> standby.disk().backup == null, Duration.ofSeconds(5));
        }
        disconnect(standby);
        if (chance.percent(30)) {
            runFor(1_000, 1_500);
            cluster.services().restartAll();
        }
        runFor(0, 2_000);
    }

    private void lose(Kind kind, boolean paused, Consumer<Wal> snapshot) {
        cluster.trace("primary lost: " + kind + (paused ? " during a pause" : ""));
        Wal written = primary.server().files().wal;
        Wal onStandbys = members()
                .filter(host -> !host.disk().earlierRelease)
                .map(host -> host.server().files())
                .filter(files -> !files.isRebuildIncomplete && written.contains(files.wal))
                .map(files -> files.wal)
                .max(Comparator.comparingLong(Wal::end))
                .orElse(written.until(0));
        boolean possible = kind == Kind.SERVER_CRASHES || isStandbySafe(written, onStandbys);
        switch (kind) {
            case HOST_NEVER_RETURNS -> primary.keepOff();
            case LOST_WITH_KAFKA -> promoteInEmergency();
            case SERVER_CRASHES -> primary.server().kill();
            case MACHINE_REVERTED -> snapshot.accept(onStandbys);
        }
        cluster.network().heal();
        boolean behind =
                kind == Kind.MACHINE_REVERTED && !primary.server().files().wal.contains(onStandbys);
        if (paused) {
            cluster.reaches(_ -> writer().isPresent(), Duration.ofSeconds(30));
            cluster.submit(new Request.Resume());
        }
        if (impersonated.isPresent() && !standbyRestored && writer().isEmpty()) {
            // the new owner finds no report of a lost primary among the last 20 s of heartbeats
            runFor(21_000, 25_000);
            cluster.services().restartAll();
        }
        if (!cluster.reaches(_ -> writer().isPresent(), BOUND) && possible) {
            throw new Violation("E3: a safe candidate is reachable, but there is no primary: " + cluster.condition());
        }
        writer().ifPresent(next -> check(next, kind == Kind.SERVER_CRASHES ? written : onStandbys, behind));
    }

    /// Tries `emergency-promote` on each standby, without `--force` (rule T2). Kafka returns afterward.
    private void promoteInEmergency() {
        cluster.kafka().up(false);
        primary.keepOff();
        cluster.network().heal();
        runFor(5_000, 20_000);
        for (SimulatedHost host : members().toList()) {
            if (writer().isEmpty() && host.server().isUp() && !host.disk().earlierRelease) {
                cluster.trace("operator requests an emergency promotion of " + host.address());
                host.agent().terms().force(Set.of(primary.node()));
                runFor(3_000, 6_000);
            }
        }
        Optional<SimulatedHost> promoted = writer();
        // after a longer outage, nothing shows that the standby ever had more than its snapshot
        revert.filter(reverted -> cluster.scheduler().now() - reverted.atNanos() > REMEMBERED.toNanos())
                .ifPresent(reverted -> cluster.invariants().dataReverted(reverted.node(), reverted.kept()));
        cluster.kafka().up(true);
        if (promoted.isPresent()
                && (cluster.reaches(_ -> !writer().equals(promoted), Duration.ofSeconds(20))
                        || !cluster.view().isPrimary(promoted.get().node()))) {
            throw new Violation("T3: the emergency promotion was not adopted: " + cluster.condition());
        }
    }

    private void check(SimulatedHost next, Wal reachable, boolean primaryBehind) {
        if (!next.server().files().wal.contains(reachable)) {
            throw new Violation(
                    "E1: n" + next.node() + " was promoted past reachable WAL that ends at " + reachable.end());
        }
        if (next == primary && primaryBehind) {
            throw new Violation("E1: the reverted primary resumed automatically");
        }
    }

    /// Whether a standby can be promoted without the primary, and without a loss beyond the documented limits.
    private boolean isStandbySafe(Wal written, Wal onStandbys) {
        ClusterView view = cluster.view();
        boolean promotable = members()
                .anyMatch(host -> view.member(host.node()).orElseThrow().electable()
                        && Boolean.TRUE.equals(host.disk().prePromoteSucceeds)
                        && !host.server().files().isRebuildIncomplete);
        Optional<ClusterPolicy.Synchronous> set =
                view.policy().commitsWaitFor().filter(active -> active.required() > 0);
        boolean proven = set.map(active -> !standbyRestored
                        && !active.has(primary.node())
                        && impersonated.filter(active::has).isEmpty())
                .orElse(features.mode() == SynchronousRules.Mode.OFF
                        && written.end() - onStandbys.end() <= SimulationSettings.MAXIMUM_LAG);
        return promotable
                && proven
                && standbys.stream().noneMatch(host -> host.disk().earlierRelease)
                && !view.policy().leaseTerms().standalone()
                && primary.disk().standing.view() == view.version();
    }

    /// Ends the faults. If no safe candidate existed, the administrator accepts the loss.
    private void repair() {
        cluster.network().heal();
        cluster.hosts().forEach(host -> host.disk().prePromoteSucceeds = null);
        primary.disk().defects = List.of();
        primary.release();
        if (cluster.view().policy().paused().isPresent()) {
            cluster.submit(new Request.Resume());
        }
        if (!cluster.reaches(_ -> writer().isPresent(), BOUND)
                && !cluster.invariants().isLastWriterIntact()) {
            cluster.submit(new Request.AcceptLoss(null));
        }
        cluster.reaches(each -> each.view().phase() instanceof Phase.Steady, BOUND);
        cluster.view()
                .policy()
                .standingOrders()
                .unregistered()
                .forEach(node -> cluster.submit(new Request.RegisterNode(node)));
    }

    private Stream<SimulatedHost> members() {
        return standbys.stream()
                .filter(host -> cluster.view().member(host.node()).isPresent());
    }

    private Optional<SimulatedHost> writer() {
        return cluster.hosts().stream()
                .filter(host -> host.server().isWritable())
                .findFirst();
    }

    private void disconnect(SimulatedHost standby) {
        cluster.network().cut(primary.address(), standby.address());
    }

    private void runFor(int minMillis, int maxMillis) {
        cluster.run(Duration.ofNanos(chance.millis(minMillis, maxMillis)));
    }
}
