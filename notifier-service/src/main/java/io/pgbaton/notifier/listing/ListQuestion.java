package io.pgbaton.notifier.listing;

import io.pgbaton.contracts.text.PrintableText;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Which page of a list is asked for: `limit` rows at most that stand below `before`, none older than `since`.
public record ListQuestion(int limit, ListCursor before, Instant since) {

    public static final int MOST = 1_000;

    /// Empty for a row that this version cannot read.
    @FunctionalInterface
    public interface Reader<T> {
        Optional<T> read(ResultSet row) throws SQLException;
    }

    /// From a request's parameters. Throws `IllegalArgumentException` with a line for who asked.
    public static ListQuestion of(String limit, String before, String since) {
        if (!limit.matches("[1-9]\\d{0,3}") || Integer.parseInt(limit) > MOST) {
            throw new IllegalArgumentException("limit=" + PrintableText.of(limit) + " is out of range: 1 to " + MOST);
        }
        ListCursor cursor = before.isEmpty()
                ? ListCursor.TOP
                : ListCursor.read(before)
                        .orElseThrow(() -> new IllegalArgumentException("before=" + PrintableText.of(before)
                                + " is no cursor: take it from the header Link of the page before"));
        return new ListQuestion(Integer.parseInt(limit), cursor, since.isEmpty() ? Instant.EPOCH : time(since));
    }

    private static Instant time(String text) {
        try {
            Instant time = Instant.parse(text);
            if (!time.isBefore(Instant.EPOCH) && time.isBefore(ListCursor.TOP.since())) {
                return time;
            }
        } catch (DateTimeException _) {
            // said below, with what is one
        }
        throw new IllegalArgumentException(
                "since=" + PrintableText.of(text) + " is not a time: write it as 2026-01-31T23:59:59Z");
    }

    /// That page of what `select` finds, which has the columns `since`, `place` and `id`; `values` are for its
    /// parameters.
    public <T> ListPage<T> find(Connection connection, String select, List<String> values, Reader<T> reader)
            throws SQLException {
        try (PreparedStatement page = connection.prepareStatement("""
                SELECT * FROM (%s) AS listed WHERE since >= ? AND since <= ? AND (since, place, id) < (?, ?, ?)
                ORDER BY since DESC, place DESC, id DESC LIMIT ?
                """.formatted(select))) {
            int at = 0;
            for (String value : values) {
                page.setString(++at, value);
            }
            page.setObject(++at, since.atOffset(ZoneOffset.UTC));
            // once by itself, for the index
            page.setObject(++at, before.since().atOffset(ZoneOffset.UTC));
            page.setObject(++at, before.since().atOffset(ZoneOffset.UTC));
            page.setLong(++at, before.place());
            page.setString(++at, before.id());
            // one more, to know whether it goes on
            page.setInt(++at, limit + 1);
            try (ResultSet row = page.executeQuery()) {
                return read(row, reader);
            }
        }
    }

    private <T> ListPage<T> read(ResultSet row, Reader<T> reader) throws SQLException {
        List<T> rows = new ArrayList<>();
        ListCursor last = before;
        for (int seen = 0; row.next(); seen++) {
            if (seen == limit) {
                return new ListPage<>(rows, Optional.of(last));
            }
            reader.read(row).ifPresent(rows::add);
            last = new ListCursor(
                    row.getObject("since", OffsetDateTime.class).toInstant(),
                    row.getLong("place"),
                    row.getString("id"));
        }
        return new ListPage<>(rows, Optional.empty());
    }
}
