package io.pgbaton.simulation.node;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.report.WorkProgress;
import io.pgbaton.simulation.postgres.DataFiles;
import io.pgbaton.simulation.postgres.SimulatedPostgres;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The agent's latest observation of its server.
record ObservedServer(
        ServerState state,
        Role role,
        @Nullable NodeId upstream,
        boolean streams,
        long detachedMillis,
        Heartbeat.@Nullable Wal wal) {

    private static final long MILLION = 1_000_000;
    /// A simulated primary lists every name. Each standby reports for itself whether it streams.
    private static final List<String> ALL_STANDBYS =
            List.of("n1:streaming", "n2:streaming", "n3:streaming", "n4:streaming", "n5:streaming");

    static ObservedServer of(SimulatedPostgres server, boolean hung, boolean rebuilding) {
        DataFiles files = server.files();
        if (rebuilding) {
            return new ObservedServer(ServerState.REBUILDING, files.role, null, false, 0, null);
        }
        if (!server.hasPostmaster()) {
            boolean clean = files.clean && !server.hasProcesses();
            return new ObservedServer(
                    clean ? ServerState.STOPPED : ServerState.CRASHED, files.role, null, false, 0, null);
        }
        if (hung) {
            return new ObservedServer(ServerState.HUNG, files.role, null, false, 0, null);
        }
        if (server.isStarting()) {
            long waiting = files.lacksWal() && server.replay().isRunning()
                    ? server.replay().idleNanos() / MILLION
                    : 0;
            return new ObservedServer(ServerState.STARTING, files.role, null, false, waiting, null);
        }
        return new ObservedServer(
                ServerState.RUNNING,
                server.role(),
                server.inRecovery() ? files.upstream : null,
                server.receiver().streams(),
                server.receiver().detachedNanos() / MILLION,
                server.reportedWal());
    }

    boolean runsAs(Role expected) {
        return state == ServerState.RUNNING && role == expected;
    }

    /// Returns the progress of a point-in-time recovery, or null if the server is not running one.
    NodeDescribed.@Nullable Condition restore(SimulatedPostgres server) {
        if (state != ServerState.RUNNING || server.files().target == null) {
            return null;
        }
        Reason progress = server.isAtTarget() ? Reason.RESTORE_COMPLETE : Reason.RESTORE_IN_PROGRESS;
        return new NodeDescribed.Condition(progress, progress.meaning(), Map.of());
    }

    boolean differsFrom(ObservedServer other) {
        return state != other.state || role != other.role || streams != other.streams;
    }

    /// `last` is the last WAL position that this run of the agent read from the server.
    Heartbeat.Server toHeartbeat(DataFiles files, Heartbeat.@Nullable Wal last, @Nullable WorkProgress progress) {
        if (state != ServerState.RUNNING) {
            return new Heartbeat.Server(state, null, files.system, last, null, null, null, progress);
        }
        Heartbeat.Replication replication = role == Role.PRIMARY
                ? new Heartbeat.Replication(null, null, null, null, ALL_STANDBYS)
                : new Heartbeat.Replication(upstream, streams ? "streaming" : null, 0L, 0L, List.of());
        return new Heartbeat.Server(state, role, files.system, wal, replication, null, null, progress);
    }
}
