package io.pgbaton.agent.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Runs statements on a connection that the caller owns.
public final class Jdbc {
    private Jdbc() {}

    /// Converts the current row of a result.
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /// Returns an empty string if this version of PostgreSQL does not have the setting.
    public static String setting(Connection connection, String name) throws SQLException {
        return column(connection, "SELECT coalesce(pg_catalog.current_setting(?, true), '')", name)
                .getFirst();
    }

    /// Returns the first column of a query's result as text.
    public static List<String> column(Connection connection, String sql, String... arguments) throws SQLException {
        return rows(connection, sql, row -> row.getString(1), arguments);
    }

    /// Runs a query that returns one row.
    public static <T> T row(Connection connection, String sql, RowReader<T> reader) throws SQLException {
        return rows(connection, sql, reader).getFirst();
    }

    public static <T> List<T> rows(Connection connection, String sql, RowReader<T> reader, String... arguments)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int index = 0; index < arguments.length; index++) {
                statement.setString(index + 1, arguments[index]);
            }
            List<T> values = new ArrayList<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    values.add(reader.read(row));
                }
            }
            return values;
        }
    }

    /// Maps the first column of a query's result to the second, as text.
    public static Map<String, String> pairs(Connection connection, String sql, String... arguments)
            throws SQLException {
        Map<String, String> pairs = new HashMap<>();
        rows(connection, sql, row -> Map.entry(row.getString(1), String.valueOf(row.getString(2))), arguments)
                .forEach(pair -> pairs.put(pair.getKey(), pair.getValue()));
        return pairs;
    }

    public static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /// Lets the server enforce `timeout`, because an abandoned session would wait for the checkpoint indefinitely.
    public static void checkpoint(Connection connection, Duration timeout) throws SQLException {
        execute(connection, "SET statement_timeout = " + timeout.toMillis());
        execute(connection, "CHECKPOINT");
    }
}
