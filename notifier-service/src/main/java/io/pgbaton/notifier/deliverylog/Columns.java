package io.pgbaton.notifier.deliverylog;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Binds rows as one array per column for `unnest`, so that one statement writes any number of rows.
record Columns<T>(List<Column<T>> all) {

    record Column<T>(String type, Function<T, @Nullable Object> value) {}

    static <T> Column<T> text(Function<T, @Nullable Object> value) {
        return new Column<>("text", value);
    }

    static <T> Column<T> number(Function<T, @Nullable Object> value) {
        return new Column<>("bigint", value);
    }

    /// Encodes a time as microseconds since the epoch, which PostgreSQL parses faster than a timestamp.
    static <T> Column<T> time(Function<T, @Nullable Instant> value) {
        return number(row -> {
            Instant time = value.apply(row);
            return time == null ? null : time.getEpochSecond() * 1_000_000 + time.getNano() / 1_000;
        });
    }

    @SafeVarargs
    @SuppressWarnings("varargs") // List.of copies the array.
    static <T> Columns<T> of(Column<T>... all) {
        return new Columns<>(List.of(all));
    }

    String placeholders() {
        return all.stream().map(column -> "?::" + column.type + "[]").collect(Collectors.joining(", "));
    }

    /// Binds the arrays after parameter `before` and returns the index of the last parameter.
    int bind(PreparedStatement statement, int before, List<T> rows) throws SQLException {
        int at = before;
        for (Column<T> column : all) {
            boolean isText = column.type.equals("text");
            @Nullable Object[] values = isText ? new String[rows.size()] : new Long[rows.size()];
            for (int i = 0; i < values.length; i++) {
                Object value = column.value.apply(rows.get(i));
                values[i] = value instanceof String text && text.indexOf('\0') >= 0 ? text.replace("\0", "") : value;
            }
            statement.setArray(++at, statement.getConnection().createArrayOf(isText ? "text" : "int8", values));
        }
        return at;
    }
}
