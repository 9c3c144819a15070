package io.pgbaton.agent.slots;

import io.pgbaton.agent.decide.PhysicalCopyPlan;
import io.pgbaton.agent.decide.RetentionRules;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.contracts.id.Lsn;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A row of `pg_replication_slots`, other than the slot of [WalRetention].
///
/// @param restart null if the slot has never reserved WAL or has lost it
/// @param retained the bytes of WAL that it retains
/// @param synced whether PostgreSQL copies it from the primary
record SlotRow(
        String name,
        boolean active,
        boolean physical,
        @Nullable Lsn restart,
        boolean hasXmin,
        long retained,
        boolean synced) {

    private static final String SQL = """
            SELECT slot_name, active, slot_type = 'physical', CASE WHEN wal_status <> 'lost' THEN restart_lsn::text END,
                   xmin IS NOT NULL OR catalog_xmin IS NOT NULL,
                   greatest(pg_catalog.pg_wal_lsn_diff(
                                CASE WHEN pg_catalog.pg_is_in_recovery() THEN pg_catalog.pg_last_wal_replay_lsn()
                                     ELSE pg_catalog.pg_current_wal_lsn() END, restart_lsn), 0)::bigint,
                   pg_catalog.to_jsonb(s) ->> 'synced' = 'true'
              FROM pg_catalog.pg_replication_slots AS s WHERE slot_name <> '%s' ORDER BY 1
            """.formatted(RetentionRules.SLOT);

    static List<SlotRow> list(Connection connection) throws SQLException {
        return Jdbc.rows(connection, SQL, row -> {
            Lsn restart = row.getString(4) == null ? null : Lsn.parse(row.getString(4));
            return new SlotRow(
                    row.getString(1),
                    row.getBoolean(2),
                    row.getBoolean(3),
                    restart,
                    row.getBoolean(5),
                    row.getLong(6),
                    row.getBoolean(7));
        });
    }

    static Map<String, PhysicalCopyPlan.Slot> physicalOf(List<SlotRow> rows) {
        return rows.stream()
                .filter(SlotRow::physical)
                .collect(Collectors.toMap(
                        SlotRow::name, row -> new PhysicalCopyPlan.Slot(row.restart, row.active, row.hasXmin)));
    }
}
