package io.pgbaton.agent.health;

import io.pgbaton.agent.decide.LogicalSlot;
import io.pgbaton.agent.decide.SlotPlan;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Queries slow-moving health indicators in two round trips. It needs no more than the `pg_monitor` role.
final class VitalsQuery {

    /// Uses `pg_settings`, which omits settings that the user may not see, whereas `current_setting` fails.
    private static final String SERVER = """
        SELECT (SELECT last_failed_wal FROM pg_catalog.pg_stat_archiver
                 WHERE last_failed_time > coalesce(last_archived_time, '-infinity')),
               (SELECT greatest(pg_catalog.max(pg_catalog.age(datfrozenxid)),
                                pg_catalog.max(pg_catalog.mxid_age(datminmxid))) FROM pg_catalog.pg_database)::bigint,
               (SELECT coalesce(pg_catalog.max(
                           extract(epoch FROM pg_catalog.clock_timestamp() - prepared) * 1000), 0)::bigint
                  FROM pg_catalog.pg_prepared_xacts),
               ARRAY(SELECT name || '=' || setting FROM pg_catalog.pg_settings WHERE name = ANY (?)),
                   ARRAY(SELECT name FROM pg_catalog.pg_settings
                         WHERE (pending_restart AND name NOT LIKE 'recovery\\_target%')
                            OR (source = 'command line' AND name = ANY (?)) ORDER BY 1),
                   extract(epoch FROM pg_catalog.pg_postmaster_start_time())::bigint,
                   ARRAY(SELECT application_name FROM pg_catalog.pg_stat_replication
                          WHERE sync_state IN ('sync', 'quorum') ORDER BY 1)
        """;

    private static final String SLOTS = """
        SELECT slot_name, active,
               greatest(pg_catalog.pg_wal_lsn_diff(
                            CASE WHEN pg_catalog.pg_is_in_recovery() THEN pg_catalog.pg_last_wal_replay_lsn()
                                 ELSE pg_catalog.pg_current_wal_lsn() END, restart_lsn), 0)::bigint AS retained
          FROM pg_catalog.pg_replication_slots
         WHERE restart_lsn IS NOT NULL AND NOT temporary ORDER BY retained DESC, slot_name
        """;

    /// An active slot that retains less WAL than this is not a problem.
    private static final long LITTLE_WAL_BYTES = 64L << 20;

    private VitalsQuery() {}

    /// Returns empty on any error, so that a role change never depends on these values.
    static Optional<ServerVitals> run(Connection connection, ReadinessQuery.HostFacts host, boolean primary) {
        try {
            return Optional.of(query(connection, host, primary));
        } catch (SQLException e) {
            return Optional.empty();
        }
    }

    private static ServerVitals query(Connection connection, ReadinessQuery.HostFacts host, boolean primary)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(SERVER)) {
            statement.setArray(1, connection.createArrayOf("text", ServerVitals.SETTINGS.toArray()));
            statement.setArray(
                    2, connection.createArrayOf("text", host.raisable().toArray()));
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                List<ServerVitals.Slot> all = Jdbc.rows(
                        connection,
                        SLOTS,
                        slot -> new ServerVitals.Slot(slot.getString(1), slot.getLong(3), slot.getBoolean(2)));
                List<ServerVitals.Slot> notable = notable(all);
                return new ServerVitals(
                        host.volumes(),
                        notable,
                        row.getString(1),
                        new ServerVitals.Ages(row.getLong(2), row.getLong(3)),
                        settings(row.getArray(4)),
                        logicalSlots(connection, host.copiedSlots(), primary),
                        List.of((String[]) row.getArray(5).getArray()),
                        host.unloggedRelations() == 0 ? null : host.unloggedRelations(),
                        all.size() == notable.size() ? null : all.size() - notable.size(),
                        Instant.ofEpochSecond(row.getLong(6)),
                        List.of((String[]) row.getArray(7).getArray()),
                        host.binaries());
            }
        }
    }

    /// Returns the first slots of `all`, and every later one that belongs to a member or may be a problem.
    static List<ServerVitals.Slot> notable(List<ServerVitals.Slot> all) {
        List<ServerVitals.Slot> notable = new ArrayList<>();
        for (ServerVitals.Slot slot : all) {
            if (notable.size() < ServerVitals.MOST_SLOTS
                    || !slot.active()
                    || slot.retained() >= LITTLE_WAL_BYTES
                    || SlotPlan.isManaged(slot.name())) {
                notable.add(slot);
            }
        }
        return notable;
    }

    /// On a standby, a slot with PostgreSQL's failover flag is a copy only if PostgreSQL has synchronized it.
    private static List<ServerVitals.LogicalSlot> logicalSlots(
            Connection connection, List<String> copied, boolean primary) throws SQLException {
        return LogicalSlotQuery.run(connection, copied).stream()
                .filter(LogicalSlot::isUsable)
                .map(slot -> new ServerVitals.LogicalSlot(
                        slot.name(), slot.failover() && (primary || slot.synced() || !copied.isEmpty())))
                .toList();
    }

    private static Map<String, String> settings(Array values) throws SQLException {
        Map<String, String> settings = new TreeMap<>();
        for (String setting : (String[]) values.getArray()) {
            int equals = setting.indexOf('=');
            settings.put(setting.substring(0, equals), setting.substring(equals + 1));
        }
        return settings;
    }
}
