package io.pgbaton.agent.health;

import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.report.Readiness;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/// What commits on a primary are waiting for.
///
/// @param flushed the end of the WAL on disk
/// @param waitingForWal whether a process is writing WAL, or waiting for a lock that every commit needs
/// @param unconfirmed the shortfall if commits require more synchronous standbys than are connected
record CommitActivity(Lsn flushed, boolean waitingForWal, Readiness.@Nullable Unconfirmed unconfirmed) {

    /// Uses the underlying functions, because the views would block on a lock on `pg_authid`.
    private static final String SQL = """
            SELECT pg_catalog.current_setting('synchronous_standby_names'),
                   (SELECT pg_catalog.count(*) FROM pg_catalog.pg_stat_get_wal_senders()
                     WHERE sync_state IN ('sync', 'quorum'))::int,
                   (pg_catalog.count(*) FILTER (WHERE wait_event = 'SyncRep'))::int,
                   pg_catalog.bool_or(wait_event_type IN ('IO', 'LWLock') AND wait_event NOT ILIKE '%read'
                                      AND wait_event ~* '^(wal|xidgen|xact|procarray)'),
                   pg_catalog.pg_current_wal_flush_lsn()::text
              FROM pg_catalog.pg_stat_get_activity(NULL)
            """;

    static CommitActivity query(Connection connection) throws SQLException {
        return Jdbc.row(connection, SQL, row -> {
            String setting = row.getString(1);
            int required = SynchronousCommitState.required(setting);
            return new CommitActivity(
                    Lsn.parse(row.getString(5)),
                    row.getBoolean(4),
                    row.getInt(2) >= required
                            ? null
                            : new Readiness.Unconfirmed(setting, required, row.getInt(2), row.getInt(3)));
        });
    }
}
