package io.pgbaton.simulation.faults;

import io.pgbaton.agent.decide.PromotionStep;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.SimulationSettings;
import io.pgbaton.simulation.Violation;
import io.pgbaton.simulation.postgres.DataFiles;
import io.pgbaton.simulation.postgres.Wal;
import java.time.Duration;
import java.util.List;

/// The drills for a database with much WAL (rules F4a, F5a, F9, R2, R3). Each adds a standby to the cluster.
final class BusyDrills {

    private static final Duration LONG = Duration.ofMinutes(2);
    /// Within the lag limit.
    private static final long BACKLOG = SimulationSettings.MAXIMUM_LAG * 3 / 4;
    /// In bytes per second. The backlog then takes longer than any timeout.
    private static final long SLOW = BACKLOG / 25;

    private final SimulatedCluster cluster;
    private final Faults faults;
    private final SimulatedHost primary;
    private final SimulatedHost added;
    private final List<SimulatedHost> standbys;

    BusyDrills(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.faults = new Faults(cluster, List.of());
        this.primary = cluster.host(cluster.primary());
        this.added = cluster.addStandby();
        this.standbys = cluster.hosts().stream().filter(host -> host != primary).toList();
        cluster.runUntilAllStreaming();
        // the new standby joins the synchronous set
        run(8_000, 9_000);
    }

    /// The primary loses power together with the only standby that has the last commits. That standby accepts
    /// connections long before it has replayed them.
    void confirmerRestarts() {
        added.server().replay().limitTo(SLOW);
        run(6_000, 7_000);
        loadOnlyToAdded();
        primary.powerOff();
        added.powerOff();
        added.boot();
        awaitSuccessor();
        primary.boot();
    }

    /// The same, but the standby has an agent of an earlier release, which responds with its replay position.
    void confirmerWithEarlierAgentRestarts() {
        added.disk().earlierRelease = true;
        added.agent().program().kill();
        run(15_000, 16_000);
        confirmerRestarts();
    }

    /// The standby with the most WAL is restarting when the primary is lost, and needs a long time to report its
    /// position. The election must wait for it.
    void bestStandbyRecovers() {
        added.server().replay().limitTo(SLOW);
        added.disk().bytesPerSecond = SLOW;
        loadOnlyToAdded();
        primary.powerOff();
        added.server().kill();
        awaitSuccessor();
        require(added.server().isWritable(), "F4: the election did not wait for a standby that was recovering");
        primary.boot();
    }

    /// Every standby has restarted with a backlog whose replay outlasts the promotion timeouts.
    void longReplay() {
        standbys.forEach(standby -> standby.server().replay().limitTo(SLOW));
        primary.server().load(2 * BACKLOG);
        run(1_200, 1_500);
        primary.powerOff();
        standbys.forEach(standby -> standby.server().kill());
        awaitSuccessor();
        primary.boot();
    }

    /// The primary crashes with a WAL tail whose copy outlasts the timeouts.
    void longTail() {
        standbys.forEach(standby -> standby.disk().bytesPerSecond = SLOW);
        primary.server().load(BACKLOG);
        Wal tail = primary.server().files().wal;
        primary.server().kill();
        cluster.runUntil(
                _ -> cluster.hosts().stream().anyMatch(host -> host.server().isWritable()), LONG);
        require(
                cluster.host(cluster.primary()).server().files().wal.contains(tail),
                "F5a: an advancing copy of the WAL tail was abandoned");
    }

    /// The checkpoint before a switchover outlasts the switchover timeout.
    void longCheckpoint() {
        primary.disk().bytesPerSecond = SLOW;
        primary.disk().cleanShutdownPercent = 100;
        cluster.submit(new Request.Switchover(added.node()));
        require(
                cluster.reaches(_ -> added.server().isWritable(), LONG),
                "a switchover was aborted during an advancing checkpoint");
    }

    /// The primary's host is lost while the WAL of two standbys ends inside the same record.
    void lostInsideRecord() {
        cluster.runUntil(
                _ -> {
                    primary.server().insert(10_000);
                    return standbys.stream()
                                    .map(standby -> standby.server().files())
                                    .filter(this::endsInsideLastRecord)
                                    .count()
                            >= 2;
                },
                LONG);
        primary.powerOff();
        awaitSuccessor();
        primary.boot();
    }

    private boolean endsInsideLastRecord(DataFiles files) {
        return files.written() > files.wal.end()
                && standbys.stream()
                        .allMatch(other -> other.server().files().wal.end() <= files.wal.end());
    }

    /// The primary is lost with more unsent WAL than the lag limit allows. A synchronous cluster must fail over.
    void lostWithUnacknowledgedLoad() {
        faults.cutFromPeers(primary);
        primary.server().load(3 * SimulationSettings.MAXIMUM_LAG);
        run(1_000, 1_500);
        primary.powerOff();
        if (cluster.view().policy().commitsWaitFor().isPresent()) {
            awaitSuccessor();
        } else {
            cluster.runUntil(SimulatedCluster::isHalted, LONG);
        }
        primary.boot();
    }

    /// The new primary passes several checkpoints before the old one returns. A rewind must be enough.
    void rewindUnderLoad() {
        failOverWithDivergence();
        BusyDatabase database = new BusyDatabase(cluster, faults);
        database.start();
        run(10_000, 12_000);
        primary.boot();
        cluster.runUntil(SimulatedCluster::isHealthy, LONG);
        database.stop();
        require(cluster.invariants().clones() == 0, "R3: a node was cloned, because its WAL was not retained");
    }

    /// The WAL that the rewound primary needs is gone, so its server never accepts connections.
    void rewindWithoutWal() {
        failOverWithDivergence();
        run(2_000, 3_000);
        standbys.forEach(standby -> standby.server().recycle());
        primary.boot();
    }

    /// The primary is lost during a long reinitialization of the only standby that has the last commits.
    void lostDuringReinit() {
        added.disk().bytesPerSecond = SLOW;
        loadOnlyToAdded();
        cluster.submit(BusyDatabase.reinit(added));
        cluster.runUntil(_ -> !added.server().hasProcesses(), LONG);
        primary.powerOff();
        require(
                cluster.reaches(_ -> added.server().isUp(), Duration.ofSeconds(20)),
                "R2: a reinitialization kept a standby out of an election");
        awaitSuccessor();
        primary.boot();
    }

    /// A standby returns after an asynchronous failover with diverged WAL that it has not replayed.
    void divergedButNotReplayed() {
        if (cluster.view().policy().commitsWaitFor().isPresent()) {
            return; // a synchronous cluster waits for that standby instead
        }
        added.server().replay().limitTo(SLOW / 10);
        run(3_000, 4_000);
        loadOnlyToAdded();
        primary.powerOff();
        added.powerOff();
        awaitSuccessor();
        added.boot();
        cluster.runUntil(
                _ -> cluster.host(cluster.primary())
                        .server()
                        .files()
                        .wal
                        .contains(added.server().files().wal),
                Duration.ofMinutes(10));
        require(cluster.invariants().clones() == 0, "R2: a standby was cloned for WAL that it had not replayed");
        added.server().replay().limitTo(BACKLOG);
        primary.boot();
    }

    /// A candidate crashes before the view records its timeline. While a synchronous cluster is halted, the other
    /// standbys stream that timeline, and one of them is then promoted.
    void unrecordedTimelineInherited() {
        cluster.invariants().stepHook((node, step) -> {
            if (step instanceof PromotionStep.Call) {
                faults.cutFromKafka(cluster.host(node));
            }
        });
        primary.powerOff();
        awaitSuccessor();
        cluster.invariants().stepHook((_, _) -> {});
        SimulatedHost candidate = cluster.host(cluster.primary());
        candidate.server().kill();
        run(20_000, 21_000);
        candidate.powerOff();
        if (cluster.isHalted()) {
            cluster.submit(new Request.AcceptLoss(null));
        }
        awaitSuccessor();
        run(2_000, 3_000);
        candidate.boot();
        primary.boot();
    }

    /// An operator clears `synchronous_standby_names`. Later, the primary is cut off from its standbys and is lost.
    void synchronousSetCleared() {
        if (cluster.view().policy().commitsWaitFor().isEmpty()) {
            return;
        }
        // commits are asynchronous until the agent reverts the change
        cluster.invariants()
                .excuse(
                        primary.node(),
                        cluster.scheduler().now() + Duration.ofSeconds(2).toNanos());
        primary.server().commits().waitFor(new ClusterPolicy.Synchronous(0, List.of()));
        run(3_000, 4_000);
        faults.cutFromPeers(primary);
        run(500, 1_000);
        primary.powerOff();
        awaitSuccessor();
        require(cluster.invariants().lostCommits() == 0, "S3: commits were lost after a manual change of the set");
        primary.boot();
    }

    private void failOverWithDivergence() {
        primary.server().load(BACKLOG / 10);
        primary.powerOff();
        awaitSuccessor();
    }

    private void loadOnlyToAdded() {
        standbys.stream()
                .filter(standby -> standby != added)
                .forEach(standby -> cluster.network().cut(primary.address(), standby.address()));
        primary.server().load(BACKLOG);
        run(1_200, 1_500);
    }

    private void awaitSuccessor() {
        cluster.runUntil(
                _ -> standbys.stream().anyMatch(standby -> standby.server().isWritable()), LONG);
    }

    private static void require(boolean condition, String violation) {
        if (!condition) {
            throw new Violation(violation);
        }
    }

    private void run(long minMillis, long maxMillis) {
        cluster.run(Duration.ofNanos(cluster.chance().millis(minMillis, maxMillis)));
    }
}
