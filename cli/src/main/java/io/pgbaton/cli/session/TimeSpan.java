package io.pgbaton.cli.session;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.conf.Units;
import java.time.Duration;

/// Parses a duration option, such as `90s`, `30min`, `2h` or `1d`.
public final class TimeSpan {

    private static final Duration MAX_DURATION = Duration.ofDays(3650);

    private TimeSpan() {}

    /// Returns the duration, or fails with a usage error that names `option`.
    public static Duration parse(String option, String value) {
        Duration parsed = Units.duration(value)
                .filter(duration -> duration.toSeconds() > 0)
                .orElseThrow(() -> CommandFailed.badConfig(
                        option + " " + value + ": expected a positive number followed by s, min, h or d, such as 2h"));
        if (parsed.compareTo(MAX_DURATION) > 0) {
            throw CommandFailed.badConfig(
                    option + " " + value + " is out of range: must be between 1s and " + MAX_DURATION.toDays() + "d");
        }
        return parsed;
    }
}
