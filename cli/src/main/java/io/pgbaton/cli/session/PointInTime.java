package io.pgbaton.cli.session;

import io.pgbaton.cli.outcome.CommandFailed;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;

/// Parses a time option: `03:00` (its next occurrence), `2026-11-27T03:00` (local time) or `2026-11-27T03:00:00Z`.
public final class PointInTime {

    private PointInTime() {}

    /// Returns the instant, or fails with a usage error that names `option`.
    public static Instant parse(String option, String value, Instant now, ZoneId zone) {
        String text = value.strip().replace(' ', 'T');
        try {
            if (text.length() <= "03:00:00".length()) {
                return next(LocalTime.parse(text), now.atZone(zone)).toInstant();
            }
            boolean offset = text.matches(".*(Z|[+-]\\d\\d:?\\d\\d)");
            return offset
                    ? OffsetDateTime.parse(text).toInstant()
                    : LocalDateTime.parse(text).atZone(zone).toInstant();
        } catch (DateTimeException e) {
            throw CommandFailed.badConfig(
                    option + " " + value + ": expected a time such as 03:00, 2026-11-27T03:00 or 2026-11-27T03:00:00Z");
        }
    }

    private static ZonedDateTime next(LocalTime time, ZonedDateTime now) {
        ZonedDateTime today = now.with(time);
        return today.isAfter(now) ? today : today.plusDays(1);
    }
}
