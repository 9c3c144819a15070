package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.node.NodeDisk;
import io.pgbaton.simulation.postgres.DataFiles;
import io.pgbaton.simulation.postgres.Wal;
import java.util.Objects;
import java.util.function.Consumer;

/// Replaces a node's data directory as an operator does.
public record DataDirectories(SimulatedCluster cluster) {

    private static final long DISCARDED_BYTES = 20_000;

    /// Restores a backup for a point-in-time recovery to shortly before the end of the primary's WAL. The archive
    /// hides later timelines, so the promotion may reuse their numbers (rule R4).
    public void restore(SimulatedHost host) {
        DataFiles archive = cluster.view()
                .primary()
                .map(cluster::host)
                .orElse(host)
                .server()
                .files()
                .copy();
        Wal target = archive.wal.until(archive.wal.end() - DISCARDED_BYTES);
        replace(host, files -> {
            files.replaceWith(archive);
            files.recoverTo(target);
        });
    }

    /// Runs `pg_upgrade`, which creates a database system with a new identifier and new WAL.
    public void upgrade(SimulatedHost host) {
        replace(host, files -> {
            SystemId next = new SystemId(
                    Long.toString(7_500_000_000_000_000_000L + cluster.view().version()));
            files.replaceWith(new DataFiles(files.wal.until(0).write(1_000, 1)));
            files.system = next;
        });
    }

    /// Discards the data directory, so that the agent clones the primary.
    public void discard(SimulatedHost host) {
        replace(host, files -> {
            files.target = null;
            files.isRebuildIncomplete = true;
            files.system = Objects.requireNonNull(cluster.view().reign().systemId());
        });
    }

    /// Copies a standby's data directory, and returns the action that puts the copy back while the agent runs.
    Runnable backup(SimulatedHost host) {
        DataFiles backup = host.server().files().copy();
        return () -> {
            if (host.server().inRecovery() && canRevert(host, backup)) {
                host.server().kill();
                revert(host, backup, backup.wal);
                // the agent finds the backup label
                host.disk().replaced = true;
            }
        };
    }

    /// Takes a snapshot of a host's data and state directories, and returns the action that boots from it.
    public Runnable snapshot(SimulatedHost host) {
        Consumer<Wal> revert = snapshotOf(host);
        Wal kept = host.server().files().wal;
        return () -> revert.accept(kept);
    }

    /// As [#snapshot]. The action takes the WAL whose commits must survive nevertheless.
    Consumer<Wal> snapshotOf(SimulatedHost host) {
        DataFiles data = host.server().files().copy();
        NodeDisk.Snapshot state = host.disk().copy();
        boolean usable = canRevert(host, data);
        return protectedWal -> {
            if (usable && canRevert(host, data) && !host.isSuspended()) {
                cluster.trace("host " + host.address() + " reverted to " + data.wal.end());
                host.powerOff();
                revert(host, data, protectedWal);
                host.disk().restore(state);
                host.boot();
            }
        };
    }

    private static boolean canRevert(SimulatedHost host, DataFiles copy) {
        DataFiles files = host.server().files();
        return host.isPowered()
                && !files.isRebuildIncomplete
                && files.target == null
                && files.system.equals(copy.system);
    }

    private void revert(SimulatedHost host, DataFiles copy, Wal protectedWal) {
        cluster.invariants().dataReverted(host.node(), protectedWal);
        cluster.invariants().stateOutdated(host.node());
        host.server().files().replaceWith(copy);
    }

    private void replace(SimulatedHost host, Consumer<DataFiles> change) {
        cluster.trace("data directory of " + host.address() + " replaced");
        cluster.invariants().dataReplaced(host.node());
        host.agent().program().kill();
        host.server().kill();
        change.accept(host.server().files());
        host.boot();
    }
}
