package io.pgbaton.cli.session;

import io.pgbaton.cli.outcome.CommandFailed;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses a duration option, such as `90s`, `30min`, `2h` or `1d`.
public final class TimeSpan {

    private static final Pattern DURATION = Pattern.compile("(\\d{1,6})(s|min|h|d)");

    private static final Duration MAX_DURATION = Duration.ofDays(3650);

    private TimeSpan() {}

    /// Returns the duration, or fails with a usage error that names `option`.
    public static Duration parse(String option, String value) {
        Matcher matcher = DURATION.matcher(value);
        if (!matcher.matches() || Long.parseLong(matcher.group(1)) == 0) {
            throw CommandFailed.badConfig(
                    option + " " + value + ": expected a positive number followed by s, min, h or d, such as 2h");
        }
        long number = Long.parseLong(matcher.group(1));
        Duration parsed = switch (matcher.group(2)) {
            case "s" -> Duration.ofSeconds(number);
            case "min" -> Duration.ofMinutes(number);
            case "h" -> Duration.ofHours(number);
            default -> Duration.ofDays(number);
        };
        if (parsed.compareTo(MAX_DURATION) > 0) {
            throw CommandFailed.badConfig(
                    option + " " + value + " is out of range: must be between 1s and " + MAX_DURATION.toDays() + "d");
        }
        return parsed;
    }
}
