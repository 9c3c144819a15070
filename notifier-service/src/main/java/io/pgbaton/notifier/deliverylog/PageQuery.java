package io.pgbaton.notifier.deliverylog;

import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// A request for at most `limit` rows that follow the cursor `before` and are not older than `since`.
public record PageQuery(int limit, ListCursor before, Instant since) {

    public static final int MAX_LIMIT = 1_000;

    /// Parses request parameters. Throws `IllegalArgumentException` with a message for the client.
    public static PageQuery of(String limit, String before, String since) {
        if (!limit.matches("[1-9]\\d{0,3}") || Integer.parseInt(limit) > MAX_LIMIT) {
            throw new IllegalArgumentException(
                    "limit=" + PrintableText.of(limit) + " must be between 1 and " + MAX_LIMIT);
        }
        ListCursor cursor = before.isEmpty()
                ? ListCursor.TOP
                : ListCursor.read(before)
                        .orElseThrow(() -> new IllegalArgumentException("before=" + PrintableText.of(before)
                                + " is not a valid cursor; use the Link header of the previous page"));
        return new PageQuery(Integer.parseInt(limit), cursor, since.isEmpty() ? Instant.EPOCH : time(since));
    }

    private static Instant time(String text) {
        try {
            Instant time = Instant.parse(text);
            if (!time.isBefore(Instant.EPOCH) && time.isBefore(ListCursor.TOP.since())) {
                return time;
            }
        } catch (DateTimeException _) {
            // Reported below, together with the expected format.
        }
        throw new IllegalArgumentException(
                "since=" + PrintableText.of(text) + " is not a valid time; use the format 2026-01-31T23:59:59Z");
    }

    /// Returns this page of the result of `select`, which must have the columns `since`, `place` and `id`. `values`
    /// are its bind parameters. `reader` returns empty for a row that this version cannot parse.
    public <T> ListPage<T> find(
            Connection connection, String select, List<String> values, Sql.RowMapper<Optional<T>> reader)
            throws SQLException {
        try (PreparedStatement page = connection.prepareStatement("""
                SELECT * FROM (%s) AS listed WHERE since >= ? AND since <= ? AND (since, place, id) < (?, ?, ?)
                ORDER BY since DESC, place DESC, id DESC LIMIT ?
                """.formatted(select))) {
            List<Object> parameters = new ArrayList<>(values);
            // The separate comparison lets PostgreSQL use the index. One extra row reveals a next page.
            Collections.addAll(
                    parameters, since, before.since(), before.since(), before.place(), before.id(), limit + 1);
            Sql.bind(page, parameters.toArray());
            try (ResultSet row = page.executeQuery()) {
                return read(row, reader);
            }
        }
    }

    private <T> ListPage<T> read(ResultSet row, Sql.RowMapper<Optional<T>> reader) throws SQLException {
        List<T> rows = new ArrayList<>();
        ListCursor last = before;
        for (int seen = 0; row.next(); seen++) {
            if (seen == limit) {
                return new ListPage<>(rows, Optional.of(last));
            }
            reader.read(row).ifPresent(rows::add);
            last = new ListCursor(Sql.instant(row, "since"), row.getLong("place"), row.getString("id"));
        }
        return new ListPage<>(rows, Optional.empty());
    }
}
