package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.SimulationSettings;
import io.pgbaton.simulation.runtime.SeededRandom;
import java.time.Duration;
import java.util.List;

/// Puts a cluster under a bulk load, in which replay takes time and WAL is recycled, and injects the faults that matter
/// only then. Speeds are in bytes per second; the ordinary client writes about 30,000.
public final class BusyDatabase {

    private static final long REPLAY_SPEED = 150_000;
    private static final long DISK_SPEED = 1_000_000;

    private final SimulatedCluster cluster;
    private final Faults faults;
    private final SeededRandom chance;
    private boolean loading;

    private enum Kind {
        BULK_COMMIT,
        REPLAY_SLOW,
        FLUSH_SLOW,
        COPY_SLOW,
        STANDBY_FALLS_BEHIND,
        PRIMARY_LOST,
        RACK_LOSES_POWER,
        REINIT,
        NODE_REQUESTED
    }

    public BusyDatabase(SimulatedCluster cluster, Faults faults) {
        this.cluster = cluster;
        this.faults = faults;
        this.chance = cluster.chance();
    }

    public void start() {
        cluster.trace("bulk load starts");
        cluster.hosts().forEach(host -> {
            host.server().replay().limitTo(REPLAY_SPEED);
            host.disk().bytesPerSecond = DISK_SPEED;
        });
        loading = true;
        load();
    }

    /// Replay and disks keep their limited speed.
    public void stop() {
        loading = false;
    }

    private void load() {
        if (loading) {
            for (SimulatedHost host : cluster.hosts()) {
                host.server().insert(chance.between(1_000, 9_000));
                if (chance.onceIn(40)) {
                    host.server().recycleUnneeded();
                }
            }
            cluster.scheduler().after(chance.millis(20, 100), this::load);
        }
    }

    public void injectOne() {
        Kind kind = chance.of(List.of(Kind.values()));
        SimulatedHost host = chance.of(List.copyOf(cluster.hosts()));
        SimulatedHost primary = cluster.view().primary().map(cluster::host).orElse(host);
        long time = chance.millis(2_000, 30_000);
        faults.count(kind);
        cluster.trace(kind + " " + host.address() + " for " + time / 1_000_000 + " ms");
        switch (kind) {
            case BULK_COMMIT -> primary.server().load(chance.between(1, 2 * SimulationSettings.MAXIMUM_LAG));
            case REPLAY_SLOW ->
                (chance.percent(50) ? List.of(host) : cluster.hosts()).forEach(each -> slowReplay(each, time));
            case FLUSH_SLOW -> {
                host.server().receiver().delayFlushes(chance.millis(20, 900));
                faults.undo(time, () -> host.server().receiver().delayFlushes(0));
            }
            case COPY_SLOW -> {
                host.disk().bytesPerSecond = chance.between(10_000, 200_000);
                faults.undo(time, () -> host.disk().bytesPerSecond = DISK_SPEED);
            }
            case STANDBY_FALLS_BEHIND -> faults.cut(primary.address(), host.address(), time / 4);
            case PRIMARY_LOST -> faults.loseHost(primary, time);
            case RACK_LOSES_POWER -> loseRack(primary, host, time);
            case REINIT -> cluster.submit(reinit(host));
            case NODE_REQUESTED ->
                cluster.submit(chance.of(List.of(
                        new Request.Switchover(host.node()),
                        new Request.PromoteStandby(host.node()),
                        new Request.AcceptLoss(host.node()))));
        }
    }

    static Request.Wish reinit(SimulatedHost host) {
        return new Request.CloneStandby(host.node(), null, CloneOptions.NONE.replacing(true));
    }

    private void slowReplay(SimulatedHost host, long time) {
        host.server().replay().limitTo(chance.between(10_000, 60_000));
        faults.undo(time, () -> host.server().replay().limitTo(REPLAY_SPEED));
    }

    /// The rack's switch fails shortly before its two hosts. The second host returns first, with WAL to replay.
    private void loseRack(SimulatedHost primary, SimulatedHost neighbor, long time) {
        slowReplay(neighbor, time);
        cluster.run(Duration.ofNanos(chance.millis(0, 3_000)));
        long delay = chance.millis(100, 1_000);
        cluster.hosts().stream()
                .filter(host -> host != neighbor)
                .forEach(host -> faults.cut(primary.address(), host.address(), delay));
        cluster.run(Duration.ofNanos(delay));
        faults.loseHost(primary, time);
        faults.loseHost(neighbor, time / 8);
    }
}
