package io.pgbaton.agent.health;

import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.vitals.Binaries;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.nio.file.Path;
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
                   coalesce(extract(epoch FROM pg_catalog.clock_timestamp() - oldest.xact_start) * 1000, 0)::bigint,
                   pg_catalog.current_setting('max_wal_senders')::int
                       - (SELECT pg_catalog.count(*) FROM pg_catalog.pg_stat_replication
                           WHERE application_name <> 'pgbaton-agent')::int,
                   pg_catalog.current_setting('max_replication_slots')::int
                       - (SELECT pg_catalog.count(*) FROM pg_catalog.pg_replication_slots)::int,
                   pg_catalog.pg_is_in_recovery(),
                   pg_catalog.has_function_privilege('pg_catalog.pg_promote(boolean, integer)', 'EXECUTE'),
                   'PID ' || oldest.pid || ', user ' || oldest.usename || ', database ' || oldest.datname
                     || coalesce(', application ' || nullif(oldest.application_name, ''), '')
              FROM (SELECT) AS one
              LEFT JOIN (SELECT pid, usename, datname, application_name, xact_start FROM pg_catalog.pg_stat_activity
                          WHERE backend_type = 'client backend' AND pid <> pg_catalog.pg_backend_pid()
                            AND (backend_xid IS NOT NULL OR backend_xmin IS NOT NULL)
                          ORDER BY xact_start LIMIT 1) AS oldest ON true
            """;

    private ReadinessQuery() {}

    /// Facts from the file system and the agent's configuration.
    ///
    /// @param slots whether the node's standbys use slots
    /// @param copiedSlots the patterns of the logical slots that the agent copies
    /// @param raisable the settings that are on the server's command line only if the agent raised them
    /// @param unwritable the directories that a promotion writes to and that are not writable
    public record HostFacts(
            @Nullable Long archiveReady,
            long walBytes,
            List<ServerVitals.Volume> volumes,
            boolean slots,
            List<String> copiedSlots,
            List<String> raisable,
            long unloggedRelations,
            List<Path> unwritable,
            @Nullable Binaries binaries) {}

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
                    VitalsQuery.run(connection, host, primary).orElse(null),
                    promotionBlocker(row.getBoolean(6), host),
                    row.getString(7));
        }
    }

    private static @Nullable String promotionBlocker(boolean mayPromote, HostFacts host) {
        if (!mayPromote) {
            return "the agent's role lacks the EXECUTE privilege on pg_promote";
        }
        return host.unwritable().isEmpty()
                ? null
                : "the agent cannot write to " + host.unwritable().getFirst();
    }
}
