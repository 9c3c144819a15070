package io.pgbaton.notifier.route;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Set;

/// The days and times, in a time zone, during which a subscription sends notifications. A range that ends before it
/// starts spans midnight and belongs to the day on which it starts.
public record ActiveHours(Set<DayOfWeek> days, LocalTime from, LocalTime to, ZoneId zone) {

    private static final int DAYS_TO_SEARCH = 8;

    public ActiveHours {
        days = Set.copyOf(days);
        if (days.isEmpty()) {
            throw new IllegalArgumentException("Active hours require at least one day");
        }
    }

    /// Returns `now` during active hours, and otherwise their next start.
    public Instant next(Instant now) {
        ZonedDateTime local = now.atZone(zone);
        // Start with yesterday, whose range may span midnight.
        for (int day = -1; day <= DAYS_TO_SEARCH; day++) {
            ZonedDateTime begins =
                    local.toLocalDate().plusDays(day).atTime(from).atZone(zone);
            ZonedDateTime ends = local.toLocalDate()
                    .plusDays(to.isAfter(from) ? day : day + 1L)
                    .atTime(to)
                    .atZone(zone);
            if (days.contains(begins.getDayOfWeek()) && ends.toInstant().isAfter(now)) {
                return begins.toInstant().isAfter(now) ? begins.toInstant() : now;
            }
        }
        throw new IllegalStateException("No active hours found for the days " + days);
    }
}
