package io.pgbaton.agent.failover;

import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.health.StatusQuery;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.ServerProcesses;
import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Terminates sessions that block a promotion. PostgreSQL replays all WAL before it accepts writes, and with
/// `max_standby_streaming_delay = -1` it waits for conflicting queries indefinitely. Reloading that setting does
/// not help, because the startup process does not read it while waiting. Paused or delayed replay needs no action,
/// because a promotion cancels both. Not thread-safe.
public final class BlockingSessions {

    private static final Logger LOG = LoggerFactory.getLogger(BlockingSessions.class);
    private static final long MIN_INTERVAL_NANOS = 50_000_000;

    /// For snapshot conflicts, selects only the sessions with the oldest snapshot: PostgreSQL would cancel those
    /// first, and the others may not conflict. Recovery rechecks up to a second later, and a transaction that
    /// started after the first check here cannot be blocking it.
    private static final String BLOCKING_PIDS = """
            SELECT a.pid
              FROM pg_catalog.pg_stat_activity AS s
              JOIN pg_catalog.pg_stat_activity AS a
                ON a.backend_type = 'client backend' AND a.pid <> pg_catalog.pg_backend_pid()
             CROSS JOIN (SELECT ?::timestamptz AS look) AS first
             WHERE s.backend_type = 'startup'
               AND CASE WHEN s.wait_event_type = 'Lock'
                        THEN a.pid IN (SELECT h.pid FROM pg_catalog.pg_locks AS w, pg_catalog.pg_locks AS h
                                        WHERE w.pid = s.pid AND %s)
                        WHEN s.wait_event IN ('BufferPin', 'BufferCleanup') THEN a.state <> 'idle'
                        WHEN s.wait_event LIKE 'RecoveryConflict%%'
                        THEN a.xact_start <= first.look
                             AND pg_catalog.age(a.backend_xmin) = (SELECT pg_catalog.max(pg_catalog.age(backend_xmin))
                                                                     FROM pg_catalog.pg_stat_activity
                                                                    WHERE backend_type = 'client backend'
                                                                      AND xact_start <= first.look
                                                                      AND pid <> pg_catalog.pg_backend_pid())
                        ELSE false END
            """.formatted(StatusQuery.LOCK_CONFLICT);

    private final Connection connection;
    private final ServerProcesses processes;
    private final Set<Long> terminated = new HashSet<>();
    /// According to the server's clock.
    private @Nullable String firstCheckTime;
    private long lastCheckNanos;

    public BlockingSessions(Connection connection, ServerProcesses processes) {
        this.connection = connection;
        this.processes = processes;
        this.lastCheckNanos = System.nanoTime() - MIN_INTERVAL_NANOS;
    }

    /// Terminates the sessions that currently block replay, at most 20 times per second. `status` must be fresh.
    /// Failing to terminate a session does not abort the promotion.
    public void terminate(ServerStatus status) {
        String blocked = status.receiver().replayBlockedBy();
        long now = System.nanoTime();
        if (blocked == null || now - lastCheckNanos < MIN_INTERVAL_NANOS) {
            return;
        }
        lastCheckNanos = now;
        try {
            if (firstCheckTime == null) {
                firstCheckTime = Jdbc.column(connection, "SELECT pg_catalog.clock_timestamp()::text")
                        .getFirst();
            }
            for (long pid : Jdbc.rows(connection, BLOCKING_PIDS, row -> row.getLong(1), firstCheckTime)) {
                terminate(pid);
                if (terminated.add(pid)) {
                    LOG.warn("Terminated the session with pid {} because it blocked the promotion: {}", pid, blocked);
                }
            }
        } catch (SQLException e) {
            LOG.warn("Failed to find the sessions that block the promotion ({}): {}", blocked, e.getMessage());
        }
    }

    /// Falls back to sending the signal directly if the role may not call `pg_terminate_backend`. Without
    /// `pg_signal_backend` it cannot terminate other roles' sessions, and even with it not those of a superuser.
    private void terminate(long pid) {
        try {
            Sql.execute(connection, "SELECT pg_catalog.pg_terminate_backend(" + pid + ")");
        } catch (SQLException e) {
            if (processes.contains(pid)) {
                ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy);
            }
        }
    }

    /// Returns a clause to append to a message, or an empty string if no session was terminated.
    public String summary() {
        return terminated.isEmpty() ? "" : "; terminated " + terminated.size() + " sessions that blocked replay";
    }
}
