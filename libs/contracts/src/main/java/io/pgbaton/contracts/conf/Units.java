package io.pgbaton.contracts.conf;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the sizes and durations in settings and options, so that every component accepts the same spellings. Units
/// are case-insensitive and may follow a space.
public final class Units {

    private static final Pattern SIZE = Pattern.compile("(\\d{1,15})\\s*(?:([kmgt])i?)?b?", Pattern.CASE_INSENSITIVE);
    private static final Pattern DURATION =
            Pattern.compile("(\\d{1,15})\\s*(ms|s|m|min|h|d)", Pattern.CASE_INSENSITIVE);

    private Units() {}

    /// Parses `1048576`, `16M`, `16MB` or `16MiB` to bytes. As in PostgreSQL, all multiples are powers of 1024.
    /// Returns empty if the text is invalid or too large.
    public static Optional<Long> bytes(String text) {
        Matcher size = SIZE.matcher(text.strip());
        if (!size.matches()) {
            return Optional.empty();
        }
        int power = size.group(2) == null ? 0 : "kmgt".indexOf(size.group(2).toLowerCase(Locale.ROOT)) + 1;
        return multiply(size.group(1), 1L << (10 * power));
    }

    /// Parses `500ms`, `90s`, `10m`, `10min`, `2h` or `1d`. Returns empty if the text is invalid or too large.
    public static Optional<Duration> duration(String text) {
        Matcher duration = DURATION.matcher(text.strip());
        if (!duration.matches()) {
            return Optional.empty();
        }
        long millis = switch (duration.group(2).toLowerCase(Locale.ROOT)) {
            case "ms" -> 1;
            case "s" -> 1_000;
            case "h" -> 3_600_000;
            case "d" -> 86_400_000;
            default -> 60_000;
        };
        return multiply(duration.group(1), millis).map(Duration::ofMillis);
    }

    /// Like [#duration], but a number without a unit means seconds, as in repmgr and Quarkus.
    public static Optional<Duration> durationOrSeconds(String text) {
        return duration(text.strip().matches("\\d+") ? text + "s" : text);
    }

    private static Optional<Long> multiply(String digits, long factor) {
        long amount = Long.parseLong(digits);
        return amount > Long.MAX_VALUE / factor ? Optional.empty() : Optional.of(amount * factor);
    }
}
