package io.pgbaton.contracts.operation;

import io.pgbaton.contracts.text.PrintableText;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Normalizes PostgreSQL parameters. Invalid input throws [IllegalArgumentException] with a message for the
/// user.
public final class ParameterSyntax {

    /// The limit for all names and values of a cluster, which every version of its view repeats.
    public static final int MAX_CHARACTERS = 8_000;

    private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_]{0,62}(\\.[a-z_][a-z0-9_]{0,62})?");

    private ParameterSyntax() {}

    public static String name(String text) {
        String name = text.toLowerCase(Locale.ROOT);
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "invalid parameter name \"" + PrintableText.shortened(PrintableText.of(text), 70) + "\"");
        }
        return name;
    }

    static List<String> names(List<String> names) {
        requireWithinLimit(names.stream().mapToLong(String::length).sum());
        return names.stream().map(ParameterSyntax::name).distinct().sorted().toList();
    }

    /// Returns the settings sorted by their lower-case names.
    public static Map<String, String> settings(Map<String, String> settings) {
        NavigableMap<String, String> sorted = new TreeMap<>();
        settings.forEach((name, value) -> {
            if (value == null || !PrintableText.of(value).equals(value) || value.contains("\uFFFD")) {
                throw new IllegalArgumentException(
                        "the value of " + name(name) + " must be one line of printable text");
            }
            if (sorted.put(name(name), value) != null) {
                throw new IllegalArgumentException(name(name) + " is specified twice");
            }
        });
        requireWithinLimit(sorted.entrySet().stream()
                .mapToLong(each -> each.getKey().length() + each.getValue().length())
                .sum());
        return Collections.unmodifiableSortedMap(sorted);
    }

    private static void requireWithinLimit(long characters) {
        if (characters > MAX_CHARACTERS) {
            throw new IllegalArgumentException(
                    "the parameters of a cluster are limited to " + MAX_CHARACTERS + " characters");
        }
    }
}
