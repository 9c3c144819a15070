package io.pgbaton.contracts.policy;

import io.pgbaton.contracts.conf.Units;
import io.pgbaton.contracts.text.PrintableText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A setting of `pgbaton cluster policy`.
public enum PolicySetting {
    LEASE,
    HANG_TIMEOUT,
    WRITE_TIMEOUT,
    MAXIMUM_LAG,
    ON_CRASH,
    MINIMUM_FAILOVER_INTERVAL,
    SYNCHRONOUS_MODE,
    SYNCHRONOUS_STANDBYS,
    SYNCHRONOUS_ZONE_AWARE,
    SYNCHRONOUS_SELECTION,
    DRAIN_TIME,
    PERMANENT_SLOTS,
    COPY_MEMBER_SLOTS,
    SYNCHRONOUS_MINIMUM,
    MAINTENANCE_WINDOW;

    public static final Duration MAX_TIMEOUT = Duration.ofMinutes(5);

    private final String word = name().toLowerCase(Locale.ROOT);

    public String word() {
        return word;
    }

    /// Finds a setting by its name, in any letter case and with hyphens or underscores.
    public static PolicySetting named(String name) {
        String word = name.strip().replace('-', '_');
        return Stream.of(values())
                .filter(setting -> setting.word.equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown policy setting " + quoted(name) + ": use "
                        + Stream.of(values()).map(PolicySetting::word).collect(Collectors.joining(", "))));
    }

    /// Returns the settings of the preset `fast`, `balanced` or `tolerant`.
    public static Map<String, String> preset(String name) {
        return switch (name.strip().toLowerCase(Locale.ROOT)) {
            case "fast" -> Map.of(LEASE.word, "3s", HANG_TIMEOUT.word, "2s", WRITE_TIMEOUT.word, "10s");
            case "balanced" -> Map.of(LEASE.word, "10s", HANG_TIMEOUT.word, "10s", WRITE_TIMEOUT.word, "30s");
            case "tolerant" -> Map.of(LEASE.word, "30s", HANG_TIMEOUT.word, "30s", WRITE_TIMEOUT.word, "1min");
            default ->
                throw new IllegalArgumentException(
                        "unknown preset " + quoted(name) + ": use fast, balanced or tolerant");
        };
    }

    /// Validates a value and returns its stored form.
    public String canonical(String value) {
        String text = value.strip().toLowerCase(Locale.ROOT);
        return switch (this) {
            case LEASE, WRITE_TIMEOUT -> duration(text, Duration.ofSeconds(1), MAX_TIMEOUT);
            case HANG_TIMEOUT -> duration(text, Duration.ofMillis(500), MAX_TIMEOUT);
            case MINIMUM_FAILOVER_INTERVAL -> duration(text, Duration.ZERO, Duration.ofDays(1));
            case MAXIMUM_LAG ->
                Units.bytes(text)
                        .filter(bytes -> bytes <= 1L << 48)
                        .map(PolicySetting::formatBytes)
                        .orElseThrow(() -> invalid(text, "a size from 0 to 256TB, such as 16MB"));
            case ON_CRASH -> oneOf(text.replace('_', '-'), "failover", "lossless-failover", "restart");
            case SYNCHRONOUS_MODE -> oneOf(asSwitch(text), "off", "on", "strict");
            case SYNCHRONOUS_SELECTION -> oneOf(text, "quorum", "priority");
            case DRAIN_TIME -> duration(text, Duration.ZERO, Duration.ofMinutes(1));
            case PERMANENT_SLOTS -> slotNames(text);
            case MAINTENANCE_WINDOW -> window(value);
            case SYNCHRONOUS_ZONE_AWARE, COPY_MEMBER_SLOTS -> oneOf(asSwitch(text), "off", "on");
            case SYNCHRONOUS_STANDBYS, SYNCHRONOUS_MINIMUM ->
                Optional.of(text)
                        .filter(count -> count.matches("[1-9][0-9]?"))
                        .orElseThrow(() -> invalid(text, "a number from 1 to 99"));
        };
    }

    public static String format(Duration time) {
        long millis = time.toMillis();
        if (millis > 0 && millis % 60_000 == 0) {
            return millis / 60_000 + "min";
        }
        return millis % 1_000 == 0 ? millis / 1_000 + "s" : millis + "ms";
    }

    public static String formatBytes(long bytes) {
        return bytes % (1 << 20) == 0 ? (bytes >> 20) + "MB" : bytes + "B";
    }

    private String duration(String text, Duration min, Duration max) {
        return Units.durationOrSeconds(text)
                .filter(time -> time.compareTo(min) >= 0 && time.compareTo(max) <= 0)
                .map(PolicySetting::format)
                .orElseThrow(() -> invalid(text, "a duration from " + format(min) + " to " + format(max)));
    }

    private String slotNames(String text) {
        List<String> names = Stream.of(text.split(",", -1))
                .map(String::strip)
                .distinct()
                .sorted()
                .toList();
        if (names.size() > 32
                || !names.stream().allMatch(name -> name.matches("(?!repmgr_slot_|pgbaton_)[a-z0-9_]{1,63}"))) {
            throw invalid(text, "1 to 32 comma-separated slot names that do not start with repmgr_slot_ or pgbaton_");
        }
        return String.join(",", names);
    }

    private String window(String text) {
        try {
            return MaintenanceWindow.parse(text).toString();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(word + " " + quoted(text) + " is invalid: " + e.getMessage(), e);
        }
    }

    private static String asSwitch(String text) {
        return switch (text) {
            case "true", "yes" -> "on";
            case "false", "no" -> "off";
            default -> text;
        };
    }

    private String oneOf(String text, String... choices) {
        if (!List.of(choices).contains(text)) {
            throw invalid(text, "one of " + String.join(", ", choices));
        }
        return text;
    }

    private IllegalArgumentException invalid(String text, String expected) {
        return new IllegalArgumentException(word + " " + quoted(text) + " is invalid: it must be " + expected);
    }

    private static String quoted(String text) {
        return "\"" + PrintableText.of(PrintableText.shortened(text, 40)) + "\"";
    }
}
