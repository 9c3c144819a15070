package io.pgbaton.sql;

import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An SQL statement with its parameters. It runs in the transaction of the connection that the caller passes.
///
/// An [Instant] is bound as `timestamptz` and a [Collection] as `text[]`. The driver maps all other values.
public final class Sql {
    private final String text;
    private final @Nullable Object[] parameters;

    private Sql(String text, @Nullable Object[] parameters) {
        this.text = text;
        this.parameters = parameters;
    }

    public static Sql of(String text, @Nullable Object... parameters) {
        return new Sql(text, parameters);
    }

    /// Converts the current row to a value.
    @FunctionalInterface
    public interface RowMapper<T> {
        T read(ResultSet row) throws SQLException;
    }

    /// Processes the current row.
    @FunctionalInterface
    public interface RowHandler {
        void accept(ResultSet row) throws SQLException;
    }

    /// A parameter whose SQL type does not follow from its Java type.
    @FunctionalInterface
    public interface TypedParameter {
        void bind(PreparedStatement statement, int index) throws SQLException;
    }

    /// Returns one column of `rows` as an array of the SQL type `type`, for example for `unnest`.
    public static <T> TypedParameter array(String type, Collection<T> rows, Function<T, @Nullable Object> column) {
        @Nullable Object[] values = rows.stream().map(column).toArray();
        return (statement, index) ->
                statement.setArray(index, statement.getConnection().createArrayOf(type, values));
    }

    /// Returns a parameter that has this [java.sql.Types] type even if it is null.
    public static TypedParameter nullable(int type, @Nullable Object value) {
        return (statement, index) -> statement.setObject(index, value, type);
    }

    /// Runs a statement without parameters, such as DDL or `SET`, and discards its result.
    public static void execute(Connection connection, String text) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(text);
        }
    }

    /// Sets all parameters of a statement that the caller prepared, for example to give it a timeout.
    public static void bind(PreparedStatement statement, @Nullable Object... parameters) throws SQLException {
        for (int index = 1; index <= parameters.length; index++) {
            Object value = parameters[index - 1];
            switch (value) {
                case TypedParameter typed -> typed.bind(statement, index);
                case Instant time -> statement.setObject(index, time.atOffset(ZoneOffset.UTC));
                case Collection<?> texts ->
                    statement.setArray(index, statement.getConnection().createArrayOf("text", texts.toArray()));
                case null, default -> statement.setObject(index, value);
            }
        }
    }

    public static void addBatch(PreparedStatement statement, @Nullable Object... parameters) throws SQLException {
        bind(statement, parameters);
        statement.addBatch();
    }

    /// Returns the number of affected rows.
    public int update(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(text)) {
            bind(statement, parameters);
            return statement.executeUpdate();
        }
    }

    public void forEach(Connection connection, RowHandler handler) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(text)) {
            bind(statement, parameters);
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    handler.accept(row);
                }
            }
        }
    }

    public <T> List<T> list(Connection connection, RowMapper<T> mapper) throws SQLException {
        List<T> values = new ArrayList<>();
        forEach(connection, row -> values.add(mapper.read(row)));
        return values;
    }

    /// Skips the rows for which the mapper returns no value.
    public <T> List<T> listPresent(Connection connection, RowMapper<Optional<T>> mapper) throws SQLException {
        List<T> values = new ArrayList<>();
        forEach(connection, row -> mapper.read(row).ifPresent(values::add));
        return values;
    }

    /// Runs a query that returns at most one row.
    public <T> Optional<T> find(Connection connection, RowMapper<T> mapper) throws SQLException {
        return list(connection, mapper).stream().findFirst();
    }

    /// Runs a query that always returns one row.
    public <T> T one(Connection connection, RowMapper<T> mapper) throws SQLException {
        return list(connection, mapper).getFirst();
    }

    public static Instant instant(ResultSet row, String column) throws SQLException {
        return row.getObject(column, OffsetDateTime.class).toInstant();
    }

    public static @Nullable Instant instantOrNull(ResultSet row, String column) throws SQLException {
        OffsetDateTime time = row.getObject(column, OffsetDateTime.class);
        return time == null ? null : time.toInstant();
    }

    /// Parses a JSON column. Returns empty if this version cannot parse the document.
    public static <T> Optional<T> json(ResultSet row, String column, Class<T> type) throws SQLException {
        byte[] json = row.getString(column).getBytes(StandardCharsets.UTF_8);
        return JsonCodec.read(json, type) instanceof JsonCodec.Known<T>(T value)
                ? Optional.of(value)
                : Optional.empty();
    }
}
