package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.sql.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;

/// The transactional outbox `repmgr.unsent_events`, which holds the monitor's events until Kafka acknowledges them.
public final class EventOutbox {

    private static final int BATCH_SIZE = 500;

    private EventOutbox() {}

    public static void add(Connection connection, ClusterEvent event) throws SQLException {
        String sql = "INSERT INTO repmgr.unsent_events (event_id, event) VALUES (?, ?::json) ON CONFLICT DO NOTHING";
        Sql.of(sql, event.id(), new String(JsonCodec.write(event), StandardCharsets.UTF_8))
                .update(connection);
    }

    /// Returns the oldest events and locks them until the transaction ends.
    public static List<ClusterEvent> take(Connection connection) throws SQLException {
        String sql = "SELECT event FROM repmgr.unsent_events ORDER BY position LIMIT ? FOR UPDATE SKIP LOCKED";
        return Sql.of(sql, BATCH_SIZE).listPresent(connection, row -> Sql.json(row, "event", ClusterEvent.class));
    }

    public static void remove(Connection connection, Collection<String> ids) throws SQLException {
        Sql.of("DELETE FROM repmgr.unsent_events WHERE event_id = ANY (?)", ids).update(connection);
    }
}
