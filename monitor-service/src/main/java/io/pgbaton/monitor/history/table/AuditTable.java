package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.fleet.AuditEntry;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// Reads and writes `repmgr.audit`, which stores each audit event once. The database computes the hash chain.
public final class AuditTable {

    private AuditTable() {}

    /// Stores the audit events in the list and ignores the others.
    public static void write(Connection connection, List<ClusterEvent> events) throws SQLException {
        List<ClusterEvent> audited = events.stream()
                .filter(event -> event.knownKind().filter(EventKind::isAudited).isPresent())
                .toList();
        if (audited.isEmpty()) {
            return;
        }
        String sql = "INSERT INTO repmgr.audit (event_id, event) SELECT * FROM unnest(?::text[], ?::text[])"
                + " ON CONFLICT (event_id) DO NOTHING";
        try (PreparedStatement insert = connection.prepareStatement(sql)) {
            insert.setArray(
                    1,
                    connection.createArrayOf(
                            "text", audited.stream().map(ClusterEvent::id).toArray()));
            insert.setArray(
                    2,
                    connection.createArrayOf(
                            "text", audited.stream().map(AuditTable::text).toArray()));
            insert.executeUpdate();
        }
    }

    private static String text(ClusterEvent event) {
        return new String(JsonCodec.write(event), StandardCharsets.UTF_8);
    }

    /// Returns the entries after `position`, oldest first.
    public static List<AuditEntry> after(Connection connection, long position, int limit) throws SQLException {
        return read(connection, "WHERE position > ? ORDER BY position LIMIT ?", position, limit);
    }

    /// Returns the latest entries, newest first.
    public static List<AuditEntry> newest(Connection connection, int limit) throws SQLException {
        return read(connection, "WHERE position > ? ORDER BY position DESC LIMIT ?", 0, limit);
    }

    private static List<AuditEntry> read(Connection connection, String clause, long position, int limit)
            throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement("SELECT position, event, hash FROM repmgr.audit " + clause)) {
            query.setLong(1, position);
            query.setInt(2, limit);
            try (ResultSet rows = query.executeQuery()) {
                List<AuditEntry> entries = new ArrayList<>();
                while (rows.next()) {
                    entries.add(new AuditEntry(rows.getLong(1), rows.getString(2), rows.getString(3)));
                }
                return entries;
            }
        }
    }
}
