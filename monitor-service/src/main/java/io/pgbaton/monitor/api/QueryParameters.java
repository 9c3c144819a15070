package io.pgbaton.monitor.api;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.text.Labels;
import io.pgbaton.contracts.text.PrintableText;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Parses query parameters. An invalid value results in status 400 with an explanation.
public final class QueryParameters {

    private static final Instant MAX_TIME = Instant.parse("9999-12-31T00:00:00Z");

    private QueryParameters() {}

    public static ClusterId cluster(String name) {
        try {
            return new ClusterId(name);
        } catch (IllegalArgumentException e) {
            throw ApiErrors.badRequest(String.valueOf(e.getMessage()));
        }
    }

    public static Optional<ClusterId> optionalCluster(@Nullable String name) {
        return nonBlank(name).map(QueryParameters::cluster);
    }

    public static Optional<NodeId> node(@Nullable String number) {
        return nonBlank(number).map(text -> {
            try {
                return new NodeId(Integer.parseInt(text));
            } catch (IllegalArgumentException _) {
                throw ApiErrors.badRequest("node \"%s\" is not a node ID: expected a positive integer".formatted(text));
            }
        });
    }

    public static int limit(@Nullable String number, int defaultValue, int max) {
        return number("limit", number, defaultValue, max);
    }

    /// Parses an integer from 1 to `max`.
    public static int number(String name, @Nullable String number, int defaultValue, int max) {
        return nonBlank(number)
                .map(text -> {
                    try {
                        int value = Integer.parseInt(text);
                        if (value >= 1 && value <= max) {
                            return value;
                        }
                    } catch (NumberFormatException _) {
                        // Reported below, with the valid range.
                    }
                    throw ApiErrors.badRequest("%s \"%s\" is out of range: 1 to %d".formatted(name, text, max));
                })
                .orElse(defaultValue);
    }

    public static Optional<Instant> time(String name, @Nullable String text) {
        return nonBlank(text).map(nonBlank -> {
            try {
                Instant time = Instant.parse(nonBlank);
                if (!time.isBefore(Instant.EPOCH) && time.isBefore(MAX_TIME)) {
                    return time;
                }
            } catch (DateTimeException _) {
                // Reported below, with an example.
            }
            throw ApiErrors.badRequest(
                    "%s \"%s\" is not a valid timestamp: expected a value such as 2026-01-31T23:59:59Z"
                            .formatted(name, nonBlank));
        });
    }

    /// Parses `true` or `false`.
    public static boolean flag(String name, @Nullable String text, boolean defaultValue) {
        String value = nonBlank(text).orElse(Boolean.toString(defaultValue));
        if (!value.equals("true") && !value.equals("false")) {
            throw ApiErrors.badRequest("%s \"%s\" is invalid: expected true or false".formatted(name, value));
        }
        return value.equals("true");
    }

    /// Parses a minimum severity, which defaults to `INFO`.
    public static Severity severity(@Nullable String name) {
        return word("severity", name, Severity.class).orElse(Severity.INFO);
    }

    /// Parses a non-negative position.
    public static OptionalLong position(String name, @Nullable String text) {
        if (nonBlank(text).isEmpty()) {
            return OptionalLong.empty();
        }
        if (!nonBlank(text).get().matches("\\d{1,18}")) {
            throw ApiErrors.badRequest("%s \"%s\" is not a valid position: expected a non-negative integer"
                    .formatted(name, nonBlank(text).get()));
        }
        return OptionalLong.of(Long.parseLong(nonBlank(text).get()));
    }

    /// Parses a pagination cursor. `parse` returns empty for a malformed one.
    public static <T> Optional<T> cursor(String name, @Nullable String text, Function<String, Optional<T>> parse) {
        return nonBlank(text)
                .map(cursor -> parse.apply(cursor)
                        .orElseThrow(() -> ApiErrors.badRequest(
                                "%s \"%s\" is not a valid cursor: use the value from the Link header of the previous page"
                                        .formatted(name, cursor))));
    }

    /// Parses the name of an enum constant, ignoring case.
    public static <E extends Enum<E>> Optional<E> word(String name, @Nullable String text, Class<E> words) {
        return nonBlank(text)
                .map(enumValue -> Arrays.stream(words.getEnumConstants())
                        .filter(known -> known.name().equalsIgnoreCase(enumValue.strip()))
                        .findFirst()
                        .orElseThrow(() -> ApiErrors.badRequest("%s \"%s\" is invalid: expected one of %s"
                                .formatted(
                                        name,
                                        enumValue,
                                        Arrays.stream(words.getEnumConstants())
                                                .map(known -> known.name().toLowerCase(Locale.ROOT))
                                                .collect(Collectors.joining(", "))))));
    }

    /// Parses a comma-separated list of enum constants.
    public static <E extends Enum<E>> Set<E> words(String name, @Nullable String text, Class<E> words) {
        return Arrays.stream(nonBlank(text).orElse("").split(",", -1))
                .flatMap(one -> word(name, one, words).stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Parses a selector such as `team=payments,tier=1`. All labels must match.
    public static Map<String, String> labels(@Nullable String text) {
        try {
            return Labels.parse(nonBlank(text).orElse(""));
        } catch (IllegalArgumentException e) {
            throw ApiErrors.badRequest("label \"%s\": %s".formatted(text, e.getMessage()));
        }
    }

    public static Optional<String> nonBlank(@Nullable String text) {
        return Optional.ofNullable(text).map(PrintableText::of).filter(value -> !value.isBlank());
    }
}
