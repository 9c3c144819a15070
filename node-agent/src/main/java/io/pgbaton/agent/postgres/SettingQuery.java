package io.pgbaton.agent.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// Reads the active value of a setting, and other plain text from the catalogs.
public final class SettingQuery {

    private SettingQuery() {}

    /// Returns an empty string if this version of PostgreSQL does not have the setting.
    public static String current(Connection connection, String name) throws SQLException {
        return column(connection, "SELECT coalesce(pg_catalog.current_setting(?, true), '')", name)
                .getFirst();
    }

    /// Returns the first column of a query's result.
    public static List<String> column(Connection connection, String sql, String... arguments) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int index = 0; index < arguments.length; index++) {
                statement.setString(index + 1, arguments[index]);
            }
            List<String> values = new ArrayList<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    values.add(row.getString(1));
                }
            }
            return values;
        }
    }
}
