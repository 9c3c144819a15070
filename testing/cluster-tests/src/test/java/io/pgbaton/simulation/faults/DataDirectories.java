package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.SimulatedHost;
import io.pgbaton.simulation.postgres.DataFiles;
import io.pgbaton.simulation.postgres.Wal;
import java.util.Objects;
import java.util.function.Consumer;

/// Replaces a node's data directory as an operator does: with the agent and the server stopped.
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

    private void replace(SimulatedHost host, Consumer<DataFiles> change) {
        cluster.trace("data directory of " + host.address() + " replaced");
        cluster.invariants().dataReplaced();
        host.agent().program().kill();
        host.server().kill();
        change.accept(host.server().files());
        host.boot();
    }
}
