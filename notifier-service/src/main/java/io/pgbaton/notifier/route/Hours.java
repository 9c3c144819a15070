package io.pgbaton.notifier.route;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Set;

/// When somebody wants to be told: from a time of day to another, on these days, by the clocks of a zone. Hours that
/// end before they begin go over midnight, and belong to the day on which they began.
public record Hours(Set<DayOfWeek> days, LocalTime from, LocalTime to, ZoneId zone) {

    private static final int A_WEEK_AND_A_DAY = 8;

    public Hours {
        days = Set.copyOf(days);
        if (days.isEmpty()) {
            throw new IllegalArgumentException("hours without a day never begin");
        }
    }

    /// `now` while they last, else when they begin next.
    public Instant next(Instant now) {
        ZonedDateTime here = now.atZone(zone);
        // yesterday's may still last
        for (int day = -1; day <= A_WEEK_AND_A_DAY; day++) {
            ZonedDateTime begins = here.toLocalDate().plusDays(day).atTime(from).atZone(zone);
            ZonedDateTime ends = here.toLocalDate()
                    .plusDays(to.isAfter(from) ? day : day + 1L)
                    .atTime(to)
                    .atZone(zone);
            if (days.contains(begins.getDayOfWeek()) && ends.toInstant().isAfter(now)) {
                return begins.toInstant().isAfter(now) ? begins.toInstant() : now;
            }
        }
        throw new IllegalStateException("no day of a week is one of " + days);
    }
}
