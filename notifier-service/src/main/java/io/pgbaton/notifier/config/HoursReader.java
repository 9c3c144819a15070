package io.pgbaton.notifier.config;

import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.route.Hours;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses a `when` section.
final class HoursReader {

    static final List<KnownKey> KEYS = List.of(
            KnownKey.texts("days", "days of the week, such as mon-fri or [sat, sun] (default: every day)"),
            KnownKey.text("hours", "time range, such as 08:00-18:00; 22:00-06:00 spans midnight (default: all day)"),
            KnownKey.text("zone", "time zone, such as Europe/Berlin (default UTC)"));

    private static final Pattern HOURS = Pattern.compile("(\\d\\d:\\d\\d)\\s*-\\s*(\\d\\d:\\d\\d)");

    private HoursReader() {}

    static Optional<Hours> read(Section when) throws InvalidSubscriptions {
        if (!when.isThere()) {
            return Optional.empty();
        }
        when.allowOnly(KEYS);
        Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
        for (Section each : when.at("days").each()) {
            days.addAll(days(each));
        }
        Section hours = when.at("hours");
        Matcher times = HOURS.matcher(hours.optionalText().orElse("00:00-00:00"));
        if (!times.matches()) {
            throw hours.wrong("\"" + hours.text() + "\" is not a time range such as 08:00-18:00");
        }
        return Optional.of(new Hours(
                days.isEmpty() ? EnumSet.allOf(DayOfWeek.class) : days,
                time(hours, times.group(1)),
                time(hours, times.group(2)),
                zone(when.at("zone"))));
    }

    private static Set<DayOfWeek> days(Section section) throws InvalidSubscriptions {
        String[] ends = section.text().split("-", 2);
        DayOfWeek last = day(section, ends[ends.length - 1]);
        Set<DayOfWeek> days = EnumSet.of(last);
        for (DayOfWeek day = day(section, ends[0]); day != last; day = day.plus(1)) {
            days.add(day);
        }
        return days;
    }

    private static DayOfWeek day(Section section, String name) throws InvalidSubscriptions {
        String wanted = name.strip().toUpperCase(Locale.ROOT);
        return Arrays.stream(DayOfWeek.values())
                .filter(day -> wanted.length() >= 3 && day.name().startsWith(wanted))
                .findFirst()
                .orElseThrow(() -> section.wrong("\"" + name + "\" is not a day such as mon"));
    }

    private static LocalTime time(Section section, String text) throws InvalidSubscriptions {
        try {
            // 24:00 is midnight at the start of the next day.
            return text.equals("24:00") ? LocalTime.MIDNIGHT : LocalTime.parse(text);
        } catch (DateTimeException e) {
            throw section.wrong("\"" + text + "\" is not a time such as 08:00");
        }
    }

    private static ZoneId zone(Section section) throws InvalidSubscriptions {
        String name = section.optionalText().orElse("UTC");
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw section.wrong("\"" + name + "\" is not a time zone such as Europe/Berlin");
        }
    }
}
