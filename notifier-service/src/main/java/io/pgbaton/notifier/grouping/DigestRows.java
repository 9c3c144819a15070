package io.pgbaton.notifier.grouping;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.incident.Notice;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/// Queries the delivery log for deliveries that were withheld for a digest.
final class DigestRows {

    /// The stored reason by which these deliveries are found. Do not change it.
    static final String WAITING_REASON = "waits for the digest";

    private static final int MAX_ROWS = 10_000;

    private final Database database;

    DigestRows(Database database) {
        this.database = database;
    }

    /// Returns a subscription's deliveries to a receiver that were withheld before the given time, oldest first.
    List<Delivery> waiting(String subscription, ReceiverId target, Instant before) throws DeliveryLogException {
        return database.inTransaction(connection -> {
            try (PreparedStatement select = connection.prepareStatement("""
                    SELECT d.id, e.event FROM notifier.deliveries d JOIN notifier.events e ON e.id = d.event_id
                    WHERE d.subscription = ? AND d.target_kind = ? AND d.target = ?
                      AND d.state = 'withheld' AND d.why_dead = ? AND d.since < ? ORDER BY d.since, d.id LIMIT ?
                    """)) {
                select.setString(1, subscription);
                select.setString(2, target.kind());
                select.setString(3, target.name());
                select.setString(4, WAITING_REASON);
                select.setObject(5, before.atOffset(ZoneOffset.UTC));
                select.setInt(6, MAX_ROWS);
                List<Delivery> waiting = new ArrayList<>();
                try (ResultSet row = select.executeQuery()) {
                    while (row.next()) {
                        byte[] json = row.getString("event").getBytes(StandardCharsets.UTF_8);
                        if (JsonCodec.read(json, ClusterEvent.class)
                                instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event)) {
                            waiting.add(new Delivery(row.getString("id"), Notice.of(event), subscription, target));
                        }
                    }
                }
                return waiting;
            }
        });
    }

    /// Marks the deliveries as included in the given digest.
    void markIncluded(List<Delivery> all, String digest) throws DeliveryLogException {
        database.inTransaction(connection -> {
            try (PreparedStatement update =
                    connection.prepareStatement("UPDATE notifier.deliveries SET why_dead = ? WHERE id = ANY (?)")) {
                update.setString(1, "included in digest " + digest);
                update.setArray(
                        2,
                        connection.createArrayOf(
                                "text", all.stream().map(Delivery::id).toArray()));
                return update.executeUpdate();
            }
        });
    }
}
