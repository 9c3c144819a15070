package io.pgbaton.notifier.config;

import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/// The `subscriptions` table, with one row per edition of the API-managed subscriptions.
final class ManagedSubscriptionsTable {

    private static final int RETAINED_EDITIONS = 100;

    private final Database database;

    ManagedSubscriptionsTable(Database database) {
        this.database = database;
    }

    ManagedSubscriptions latest() throws DeliveryLogException {
        return database.inTransaction(connection -> {
            try (PreparedStatement select = connection.prepareStatement(
                            "SELECT document FROM notifier.subscriptions ORDER BY edition DESC LIMIT 1");
                    ResultSet row = select.executeQuery()) {
                return row.next() ? read(row.getString(1)) : ManagedSubscriptions.NONE;
            }
        });
    }

    private static ManagedSubscriptions read(String document) throws SQLException {
        return ManagedSubscriptionsJson.read(document)
                .orElseThrow(() -> new SQLException("Invalid subscriptions document in notifier.subscriptions"));
    }

    /// Stores an edition. Returns false if the same or a later edition already exists.
    boolean save(ManagedSubscriptions next, String by) throws DeliveryLogException {
        return database.inTransaction(connection -> {
            try (PreparedStatement insert = connection.prepareStatement("""
                            INSERT INTO notifier.subscriptions (edition, document, changed_by) SELECT ?, ?, ?
                            WHERE NOT EXISTS (SELECT 1 FROM notifier.subscriptions WHERE edition >= ?)
                            ON CONFLICT DO NOTHING
                            """);
                    PreparedStatement prune =
                            connection.prepareStatement("DELETE FROM notifier.subscriptions WHERE edition <= ?")) {
                insert.setLong(1, next.edition());
                insert.setString(2, ManagedSubscriptionsJson.write(next));
                insert.setString(3, by);
                insert.setLong(4, next.edition());
                boolean saved = insert.executeUpdate() > 0;
                prune.setLong(1, next.edition() - RETAINED_EDITIONS);
                prune.executeUpdate();
                return saved;
            }
        });
    }
}
