package io.pgbaton.agent.health;

import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Queries what could block a role change: free WAL senders and slots, and open client transactions.
public final class ReadinessQuery {

    /// A transaction that has neither read nor written (`backend_xid`, `backend_xmin`) loses nothing when it is
    /// aborted.
    private static final String SQL = """
            SELECT (SELECT pg_catalog.count(*) FROM pg_catalog.pg_prepared_xacts)::int,
                   (SELECT coalesce(pg_catalog.max(
                               extract(epoch FROM pg_catalog.clock_timestamp() - xact_start) * 1000), 0)::bigint
                      FROM pg_catalog.pg_stat_activity
                     WHERE backend_type = 'client backend' AND pid <> pg_catalog.pg_backend_pid()
                       AND (backend_xid IS NOT NULL OR backend_xmin IS NOT NULL)),
                   pg_catalog.current_setting('max_wal_senders')::int
                       - (SELECT pg_catalog.count(*) FROM pg_catalog.pg_stat_replication)::int,
                   pg_catalog.current_setting('max_replication_slots')::int
                       - (SELECT pg_catalog.count(*) FROM pg_catalog.pg_replication_slots)::int,
                   pg_catalog.pg_is_in_recovery()
            """;

    private ReadinessQuery() {}

    /// Facts from the file system, and whether the node's standbys use slots.
    public record HostFacts(
            @Nullable Long archiveReady, long walBytes, List<ServerVitals.Volume> volumes, boolean slots) {}

    public static Readiness run(Connection connection, HostFacts host) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(SQL)) {
            row.next();
            int slots = host.slots() ? row.getInt(4) : Integer.MAX_VALUE;
            boolean primary = !row.getBoolean(5);
            return new Readiness(
                    host.archiveReady(),
                    row.getInt(1),
                    row.getLong(2),
                    new Readiness.Spare(row.getInt(3), slots, host.walBytes()),
                    primary ? SynchronousCommitState.unconfirmed(connection).orElse(null) : null,
                    VitalsQuery.run(connection, host.volumes()).orElse(null));
        }
    }
}
