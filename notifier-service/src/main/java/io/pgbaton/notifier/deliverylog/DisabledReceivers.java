package io.pgbaton.notifier.deliverylog;

import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import io.pgbaton.sql.Sql;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Tracks receivers that responded with 410 Gone. The set is held in memory and persisted when the database is
/// available.
public final class DisabledReceivers {

    private final Database database;
    private final Map<String, Gone> gone = new ConcurrentHashMap<>();

    public DisabledReceivers(Database database) {
        this.database = database;
    }

    private record Gone(String fingerprint, Instant since, String reason) {}

    public boolean contains(NotificationReceiver endpoint) {
        Gone known = gone.get(endpoint.target().toString());
        return known != null && known.fingerprint.equals(endpoint.fingerprint());
    }

    public void add(NotificationReceiver endpoint, Instant since, String reason) {
        gone.put(endpoint.target().toString(), new Gone(endpoint.fingerprint(), since, reason));
    }

    /// Whether the receiver was disabled at any address. Used for a gauge.
    public boolean contains(ReceiverId target) {
        return gone.containsKey(target.toString());
    }

    /// Merges the in-memory set and the table in both directions.
    public void synchronize() throws DeliveryLogException {
        Map<String, Gone> snapshot = Map.copyOf(gone);
        database.inTransaction(connection -> {
            try (PreparedStatement upsert = connection.prepareStatement("""
                    INSERT INTO notifier.disabled_endpoints (target, fingerprint, since, why) VALUES (?, ?, ?, ?)
                    ON CONFLICT (target) DO UPDATE SET
                        fingerprint = excluded.fingerprint, since = excluded.since, why = excluded.why
                    WHERE disabled_endpoints.fingerprint <> excluded.fingerprint
                    """)) {
                for (Map.Entry<String, Gone> each : snapshot.entrySet()) {
                    Gone receiver = each.getValue();
                    Sql.addBatch(upsert, each.getKey(), receiver.fingerprint, receiver.since, receiver.reason);
                }
                upsert.executeBatch();
            }
            Sql.of("SELECT * FROM notifier.disabled_endpoints")
                    .forEach(connection, row -> gone.putIfAbsent(row.getString("target"), read(row)));
            return true;
        });
    }

    private static Gone read(ResultSet row) throws SQLException {
        return new Gone(row.getString("fingerprint"), Sql.instant(row, "since"), row.getString("why"));
    }
}
