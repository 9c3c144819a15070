package io.pgbaton.notifier.shared;

import io.pgbaton.notifier.config.SharedSubscriptions;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.LogUnavailable;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/// The `subscriptions` table, with one row per edition of the API-managed subscriptions.
final class SharedTable {

    private static final int KEPT = 100;

    private final Database database;

    SharedTable(Database database) {
        this.database = database;
    }

    SharedSubscriptions latest() throws LogUnavailable {
        return database.inTransaction(connection -> {
            try (PreparedStatement select = connection.prepareStatement(
                            "SELECT document FROM notifier.subscriptions ORDER BY edition DESC LIMIT 1");
                    ResultSet row = select.executeQuery()) {
                return row.next() ? read(row.getString(1)) : SharedSubscriptions.NONE;
            }
        });
    }

    private static SharedSubscriptions read(String document) throws SQLException {
        return SharedText.read(document)
                .orElseThrow(
                        () -> new SQLException("Invalid subscriptions document in notifier.subscriptions"));
    }

    /// Stores an edition. Returns false if the same or a later edition already exists.
    boolean save(SharedSubscriptions next, String by) throws LogUnavailable {
        return database.inTransaction(connection -> {
            try (PreparedStatement insert = connection.prepareStatement("""
                            INSERT INTO notifier.subscriptions (edition, document, changed_by) SELECT ?, ?, ?
                            WHERE NOT EXISTS (SELECT 1 FROM notifier.subscriptions WHERE edition >= ?)
                            ON CONFLICT DO NOTHING
                            """);
                    PreparedStatement prune =
                            connection.prepareStatement("DELETE FROM notifier.subscriptions WHERE edition <= ?")) {
                insert.setLong(1, next.edition());
                insert.setString(2, SharedText.write(next));
                insert.setString(3, by);
                insert.setLong(4, next.edition());
                boolean saved = insert.executeUpdate() > 0;
                prune.setLong(1, next.edition() - KEPT);
                prune.executeUpdate();
                return saved;
            }
        });
    }
}
