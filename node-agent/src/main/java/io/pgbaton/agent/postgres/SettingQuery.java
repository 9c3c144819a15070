package io.pgbaton.agent.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/// Reads the active value of a setting.
public final class SettingQuery {

    private SettingQuery() {}

    /// Returns an empty string if this version of PostgreSQL does not have the setting.
    public static String current(Connection connection, String name) throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement("SELECT coalesce(pg_catalog.current_setting(?, true), '')")) {
            statement.setString(1, name);
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return row.getString(1);
            }
        }
    }
}
