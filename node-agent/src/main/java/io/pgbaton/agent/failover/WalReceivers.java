package io.pgbaton.agent.failover;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.health.PlannedStatement;
import io.pgbaton.agent.move.ReplicationSettings;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.contracts.id.PostgresVersion;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/// Stops a standby's WAL receiver. A frozen standby must not receive WAL from any node (rule F4).
final class WalReceivers {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private static final String COUNT = """
            SELECT (SELECT pg_catalog.count(*) FROM pg_catalog.pg_stat_activity WHERE backend_type = 'walreceiver')
                 + (SELECT pg_catalog.count(*) FROM pg_catalog.pg_stat_wal_receiver)
            """;
    private static final String PIDS = """
            SELECT pid, pg_catalog.pg_backend_pid() FROM pg_catalog.pg_stat_activity WHERE backend_type = ?
            """;

    private final Connection connection;
    private final PreparedStatement count;

    WalReceivers(Connection connection) throws SQLException {
        this.connection = connection;
        this.count = PlannedStatement.prepareAndWarmUp(connection, COUNT);
    }

    boolean isRunning() throws SQLException {
        try (ResultSet row = count.executeQuery()) {
            row.next();
            return row.getInt(1) > 0;
        }
    }

    void stop(Postgres postgres, PostgresVersion version) throws SQLException, IOException {
        postgres.configure(connection, ReplicationSettings.withoutUpstream());
        if (version.synchronizesSlots()) {
            // A promotion waits for this worker, which may be waiting for a response from the lost host.
            terminate("slotsync worker");
        }
        if (!awaitStopped(STOP_TIMEOUT.dividedBy(4))) {
            terminate("walreceiver");
            if (!awaitStopped(STOP_TIMEOUT)) {
                throw new IOException("the WAL receiver did not stop");
            }
        }
    }

    private boolean awaitStopped(Duration timeout) throws SQLException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (System.nanoTime() < deadline) {
            if (!isRunning()) {
                return true;
            }
            Pause.millis(2);
        }
        return false;
    }

    /// Sends a signal, because `pg_terminate_backend` does not handle WAL receivers, and a receiver keeps running
    /// while replay is paused. The parent check guards against pid reuse.
    private void terminate(String backendType) throws SQLException {
        Jdbc.pairs(connection, PIDS, backendType).forEach((pid, own) -> {
            Optional<ProcessHandle> postmaster =
                    ProcessHandle.of(Long.parseLong(own)).flatMap(ProcessHandle::parent);
            ProcessHandle.of(Long.parseLong(pid))
                    .filter(process ->
                            postmaster.isPresent() && process.parent().equals(postmaster))
                    .ifPresent(ProcessHandle::destroy);
        });
    }
}
