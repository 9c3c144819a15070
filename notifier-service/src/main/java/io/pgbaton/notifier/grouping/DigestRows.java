package io.pgbaton.notifier.grouping;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.sql.Sql;
import java.time.Instant;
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
        Sql select = Sql.of("""
                SELECT d.id, e.event FROM notifier.deliveries d JOIN notifier.events e ON e.id = d.event_id
                WHERE d.subscription = ? AND d.target_kind = ? AND d.target = ?
                  AND d.state = 'withheld' AND d.why_dead = ? AND d.since < ? ORDER BY d.since, d.id LIMIT ?
                """, subscription, target.kind(), target.name(), WAITING_REASON, before, MAX_ROWS);
        return database.inTransaction(connection -> select.listPresent(connection, row -> {
            String id = row.getString("id");
            return Sql.json(row, "event", ClusterEvent.class)
                    .map(event -> new Delivery(id, Notice.of(event), subscription, target));
        }));
    }

    /// Marks the deliveries as included in the given digest.
    void markIncluded(List<Delivery> all, String digest) throws DeliveryLogException {
        database.update(
                "UPDATE notifier.deliveries SET why_dead = ? WHERE id = ANY (?)",
                "included in digest " + digest,
                Sql.array("text", all, Delivery::id));
    }
}
