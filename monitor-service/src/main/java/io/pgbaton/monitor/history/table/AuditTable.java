package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.fleet.AuditEntry;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.sql.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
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
        Sql.of(sql, Sql.array("text", audited, ClusterEvent::id), Sql.array("text", audited, AuditTable::text))
                .update(connection);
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
        return Sql.of("SELECT position, event, hash FROM repmgr.audit " + clause, position, limit)
                .list(connection, row -> new AuditEntry(row.getLong(1), row.getString(2), row.getString(3)));
    }
}
