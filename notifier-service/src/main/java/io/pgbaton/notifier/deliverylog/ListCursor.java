package io.pgbaton.notifier.deliverylog;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A row's position in a list that is ordered by `since`, `position` and `id`.
public record ListCursor(Instant since, long place, String id) {

    /// A cursor that precedes all rows.
    public static final ListCursor TOP = new ListCursor(Instant.parse("9999-12-31T00:00:00Z"), 0, "");

    private static final Pattern TEXT = Pattern.compile("(\\d{1,17})~(\\d{1,18})~([\\w.:-]{1,100})");

    /// Parses a cursor. Returns empty if the text is malformed.
    static Optional<ListCursor> read(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new ListCursor(
                        Instant.EPOCH.plus(Long.parseLong(parts.group(1)), ChronoUnit.MICROS),
                        Long.parseLong(parts.group(2)),
                        parts.group(3)))
                : Optional.empty();
    }

    String text() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, since) + "~" + place + "~" + id;
    }
}
