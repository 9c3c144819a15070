package io.pgbaton.notifier.config;

import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.sql.Sql;
import java.sql.SQLException;

/// The `subscriptions` table, with one row per edition of the API-managed subscriptions.
final class ManagedSubscriptionsTable {

    private static final int RETAINED_EDITIONS = 100;

    private final Database database;

    ManagedSubscriptionsTable(Database database) {
        this.database = database;
    }

    ManagedSubscriptions latest() throws DeliveryLogException {
        Sql select = Sql.of("SELECT document FROM notifier.subscriptions ORDER BY edition DESC LIMIT 1");
        return database.inTransaction(connection -> select.find(connection, row -> read(row.getString(1))))
                .orElse(ManagedSubscriptions.NONE);
    }

    private static ManagedSubscriptions read(String document) throws SQLException {
        return ManagedSubscriptions.fromJson(document)
                .orElseThrow(() -> new SQLException("Invalid subscriptions document in notifier.subscriptions"));
    }

    /// Stores an edition. Returns false if the same or a later edition already exists.
    boolean save(ManagedSubscriptions next, String by) throws DeliveryLogException {
        String insert = """
                INSERT INTO notifier.subscriptions (edition, document, changed_by) SELECT ?, ?, ?
                WHERE NOT EXISTS (SELECT 1 FROM notifier.subscriptions WHERE edition >= ?)
                ON CONFLICT DO NOTHING
                """;
        return database.inTransaction(connection -> {
            int saved = Sql.of(insert, next.edition(), next.toJson(), by, next.edition())
                    .update(connection);
            Sql.of("DELETE FROM notifier.subscriptions WHERE edition <= ?", next.edition() - RETAINED_EDITIONS)
                    .update(connection);
            return saved > 0;
        });
    }
}
