package io.pgbaton.agent.health;

import io.pgbaton.agent.decide.LogicalSlot;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.contracts.id.Lsn;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/// Lists a server's logical replication slots. Columns that only newer versions have are read through JSON.
public final class LogicalSlotQuery {

    private static final String SQL = """
            SELECT slot_name, database, plugin, confirmed_flush_lsn::text, temporary, active,
                   coalesce(j ->> 'failover' = 'true', false), coalesce(j ->> 'synced' = 'true', false),
                   wal_status IS DISTINCT FROM 'lost' AND j ->> 'conflicting' IS DISTINCT FROM 'true'
                       AND j ->> 'invalidation_reason' IS NULL
            FROM pg_catalog.pg_replication_slots AS s, pg_catalog.to_jsonb(s) AS j
            WHERE slot_type = 'logical' ORDER BY 1
            """;

    private LogicalSlotQuery() {}

    /// `patterns` are the slots that the agent copies.
    public static List<LogicalSlot> run(Connection connection, List<String> patterns) throws SQLException {
        return Jdbc.rows(connection, SQL, row -> {
            String name = row.getString(1);
            String confirmed = row.getString(4);
            return new LogicalSlot(
                    name,
                    String.valueOf(row.getString(2)),
                    String.valueOf(row.getString(3)),
                    confirmed == null ? null : Lsn.parse(confirmed),
                    row.getBoolean(5),
                    row.getBoolean(6),
                    row.getBoolean(7) || LogicalSlot.isChosen(name, patterns),
                    row.getBoolean(8),
                    row.getBoolean(9));
        });
    }
}
