package io.pgbaton.agent.postgres;

import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Shorthands for the agent's queries, whose arguments and results are mostly text.
public final class Jdbc {
    private Jdbc() {}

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
    public static <T> T row(Connection connection, String sql, Sql.RowMapper<T> reader) throws SQLException {
        return rows(connection, sql, reader).getFirst();
    }

    public static <T> List<T> rows(Connection connection, String sql, Sql.RowMapper<T> reader, String... arguments)
            throws SQLException {
        return Sql.of(sql, (Object[]) arguments).list(connection, reader);
    }

    /// Maps the first column of a query's result to the second, as text.
    public static Map<String, String> pairs(Connection connection, String sql, String... arguments)
            throws SQLException {
        Map<String, String> pairs = new HashMap<>();
        rows(connection, sql, row -> Map.entry(row.getString(1), String.valueOf(row.getString(2))), arguments)
                .forEach(pair -> pairs.put(pair.getKey(), pair.getValue()));
        return pairs;
    }

    /// Lets the server enforce `timeout`, because an abandoned session would wait for the checkpoint indefinitely.
    public static void checkpoint(Connection connection, Duration timeout) throws SQLException {
        Sql.execute(connection, "SET statement_timeout = " + timeout.toMillis());
        Sql.execute(connection, "CHECKPOINT");
    }
}
