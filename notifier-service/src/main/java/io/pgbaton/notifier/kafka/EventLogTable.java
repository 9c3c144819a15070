package io.pgbaton.notifier.kafka;

import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.incident.EventPosition;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// `notifier.event_logs`: the logs that notifiers have read. Every result is empty while the database is
/// unavailable.
public record EventLogTable(Database database, BufferedDeliveryLog deliveryLog) {

    /// For one day after a replacement, a partition without a committed offset is read from its beginning. After
    /// that, a missing offset means a new consumer group, which must not be notified of old events.
    private static final String COLUMNS =
            "topic_id, generation, coalesce(replaced_at > now() - interval '1 day', false)";

    Optional<List<EventLog>> all() {
        return attempt(connection -> {
            try (PreparedStatement select =
                            connection.prepareStatement("SELECT " + COLUMNS + " FROM notifier.event_logs");
                    ResultSet row = select.executeQuery()) {
                List<EventLog> logs = new ArrayList<>();
                while (row.next()) {
                    logs.add(new EventLog(row.getString(1), row.getLong(2), row.getBoolean(3)));
                }
                return logs;
            }
        });
    }

    /// Returns the log as stored. If notifiers chose different generations for it, the highest wins.
    Optional<EventLog> save(EventLog log) {
        return attempt(connection -> {
            try (PreparedStatement upsert = connection.prepareStatement("""
                    INSERT INTO notifier.event_logs AS l VALUES (?, ?, CASE WHEN ? THEN now() END)
                    ON CONFLICT (topic_id) DO UPDATE SET generation = greatest(l.generation, excluded.generation),
                        replaced_at = coalesce(l.replaced_at, excluded.replaced_at)
                    RETURNING
                    """ + COLUMNS)) {
                upsert.setString(1, log.topicId());
                upsert.setLong(2, log.generation());
                upsert.setBoolean(3, log.replacement());
                try (ResultSet row = upsert.executeQuery()) {
                    row.next();
                    return new EventLog(row.getString(1), row.getLong(2), row.getBoolean(3));
                }
            }
        });
    }

    /// By partition, the offset after the last event that was recorded without a topic ID. Digests have no event
    /// and use offset 0.
    Optional<Map<Integer, Long>> offsetsWithoutTopicId() {
        return attempt(connection -> {
            try (PreparedStatement select = connection.prepareStatement("""
                    SELECT bus_partition, max(bus_offset) + 1
                      FROM (SELECT bus_partition, bus_offset FROM notifier.incidents
                            UNION ALL
                            (SELECT bus_partition, bus_offset FROM notifier.deliveries WHERE bus_offset > 0
                              ORDER BY since DESC LIMIT 10000)) AS recorded
                     WHERE bus_offset < ? GROUP BY bus_partition
                    """)) {
                select.setLong(1, EventPosition.firstOffsetOf(1));
                Map<Integer, Long> offsets = new HashMap<>();
                try (ResultSet row = select.executeQuery()) {
                    while (row.next()) {
                        offsets.put(row.getInt(1), row.getLong(2));
                    }
                }
                return offsets;
            }
        });
    }

    /// Those of these events that already have a delivery from a log before this one.
    Set<String> deliveredBefore(EventLog log, Collection<String> eventIds) {
        Optional<Set<String>> delivered = attempt(connection -> {
            try (PreparedStatement select = connection.prepareStatement(
                    "SELECT event_id FROM notifier.deliveries WHERE event_id = ANY (?) AND bus_offset < ?")) {
                select.setArray(1, connection.createArrayOf("text", eventIds.toArray()));
                select.setLong(2, EventPosition.firstOffsetOf(log.generation()));
                Set<String> ids = new HashSet<>();
                try (ResultSet row = select.executeQuery()) {
                    while (row.next()) {
                        ids.add(row.getString(1));
                    }
                }
                return ids;
            }
        });
        return delivered.orElse(Set.of());
    }

    private <T> Optional<T> attempt(Database.Work<T> work) {
        if (!deliveryLog.isAvailable()) {
            return Optional.empty();
        }
        try {
            return Optional.of(database.inTransaction(work));
        } catch (DeliveryLogException e) {
            deliveryLog.markUnavailable(e);
            return Optional.empty();
        }
    }

    boolean isConnecting() {
        return deliveryLog.isConnecting();
    }
}
