package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// The transactional outbox `repmgr.unsent_events`, which holds the monitor's events until Kafka acknowledges them.
public final class EventOutbox {

    private static final int BATCH_SIZE = 500;

    private EventOutbox() {}

    public static void add(Connection connection, ClusterEvent event) throws SQLException {
        String sql = "INSERT INTO repmgr.unsent_events (event_id, event) VALUES (?, ?::json) ON CONFLICT DO NOTHING";
        try (PreparedStatement insert = connection.prepareStatement(sql)) {
            insert.setString(1, event.id());
            insert.setString(2, new String(JsonCodec.write(event), StandardCharsets.UTF_8));
            insert.executeUpdate();
        }
    }

    /// Returns the oldest events and locks them until the transaction ends.
    public static List<ClusterEvent> take(Connection connection) throws SQLException {
        String sql = "SELECT event FROM repmgr.unsent_events ORDER BY position LIMIT ? FOR UPDATE SKIP LOCKED";
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setInt(1, BATCH_SIZE);
            try (ResultSet rows = query.executeQuery()) {
                List<ClusterEvent> events = new ArrayList<>();
                while (rows.next()) {
                    byte[] json = rows.getString(1).getBytes(StandardCharsets.UTF_8);
                    if (JsonCodec.read(json, ClusterEvent.class)
                            instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event)) {
                        events.add(event);
                    }
                }
                return events;
            }
        }
    }

    public static void remove(Connection connection, Collection<String> ids) throws SQLException {
        try (PreparedStatement delete =
                connection.prepareStatement("DELETE FROM repmgr.unsent_events WHERE event_id = ANY (?)")) {
            delete.setArray(1, connection.createArrayOf("text", ids.toArray()));
            delete.executeUpdate();
        }
    }
}
