package io.pgbaton.contracts.text;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// Parses the days and times of weekly periods. Invalid text throws [IllegalArgumentException].
public final class WeeklyTimes {

    private WeeklyTimes() {}

    /// Parses one day, or a range such as `mon-fri` or `sat-mon`.
    public static Set<DayOfWeek> days(String range) {
        String[] bounds = range.split("-", 2);
        DayOfWeek last = day(bounds[bounds.length - 1]);
        Set<DayOfWeek> days = EnumSet.of(last);
        for (DayOfWeek day = day(bounds[0]); day != last; day = day.plus(1)) {
            days.add(day);
        }
        return days;
    }

    private static DayOfWeek day(String name) {
        String prefix = name.strip().toUpperCase(Locale.ROOT);
        return Stream.of(DayOfWeek.values())
                .filter(day -> prefix.length() >= 3 && day.name().startsWith(prefix))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("\"" + name + "\" is not a day such as mon"));
    }

    /// Parses `H:MM` or `HH:MM`. `24:00` is midnight.
    public static LocalTime time(String text) {
        try {
            return text.equals("24:00") ? LocalTime.MIDNIGHT : LocalTime.parse(text.length() == 4 ? "0" + text : text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("\"" + text + "\" is not a time such as 08:00", e);
        }
    }
}
