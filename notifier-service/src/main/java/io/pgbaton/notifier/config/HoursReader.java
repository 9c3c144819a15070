package io.pgbaton.notifier.config;

import io.pgbaton.contracts.text.WeeklyTimes;
import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.route.ActiveHours;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses a `when` section.
final class HoursReader {

    static final List<KeyDefinition> KEYS = List.of(
            KeyDefinition.texts("days", "days of the week, such as mon-fri or [sat, sun] (default: every day)"),
            KeyDefinition.text(
                    "hours", "time range, such as 08:00-18:00; 22:00-06:00 spans midnight (default: all day)"),
            KeyDefinition.text("zone", "time zone, such as Europe/Berlin (default UTC)"));

    private static final Pattern HOURS = Pattern.compile("(\\d\\d:\\d\\d)\\s*-\\s*(\\d\\d:\\d\\d)");

    private HoursReader() {}

    static Optional<ActiveHours> read(ConfigNode when) throws InvalidSubscriptionsException {
        if (!when.isPresent()) {
            return Optional.empty();
        }
        when.allowOnly(KEYS);
        Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
        for (ConfigNode each : when.at("days").elements()) {
            days.addAll(parse(each, WeeklyTimes::days, each.text()));
        }
        ConfigNode hours = when.at("hours");
        Matcher times = HOURS.matcher(hours.optionalText().orElse("00:00-00:00"));
        if (!times.matches()) {
            throw hours.invalid("\"" + hours.text() + "\" is not a time range such as 08:00-18:00");
        }
        return Optional.of(new ActiveHours(
                days.isEmpty() ? EnumSet.allOf(DayOfWeek.class) : days,
                parse(hours, WeeklyTimes::time, times.group(1)),
                parse(hours, WeeklyTimes::time, times.group(2)),
                zone(when.at("zone"))));
    }

    private static <T> T parse(ConfigNode section, Function<String, T> parser, String text)
            throws InvalidSubscriptionsException {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw section.invalid(String.valueOf(e.getMessage()));
        }
    }

    private static ZoneId zone(ConfigNode section) throws InvalidSubscriptionsException {
        String name = section.optionalText().orElse("UTC");
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw section.invalid("\"" + name + "\" is not a time zone such as Europe/Berlin");
        }
    }
}
