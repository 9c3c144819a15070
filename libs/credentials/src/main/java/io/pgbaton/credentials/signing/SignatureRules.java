package io.pgbaton.credentials.signing;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// How to handle records without a valid signature. The mode is set per cluster, so that signing can be enabled in
/// a running fleet one cluster at a time.
public record SignatureRules(Mode defaultMode, Map<String, Mode> clusters) {

    public enum Mode {
        /// Signatures are not checked.
        OFF,
        /// Invalid records are accepted, but counted and logged.
        WARN,
        /// Invalid records are dropped.
        REQUIRE
    }

    public SignatureRules {
        clusters = Map.copyOf(clusters);
    }

    public static SignatureRules all(Mode mode) {
        return new SignatureRules(mode, Map.of());
    }

    /// Parses text such as `require` or `require, orders=warn, billing=off`. Throws `IllegalArgumentException` with
    /// a one-line message if it is invalid.
    public static SignatureRules parse(String text) {
        Mode defaultMode = Mode.REQUIRE;
        Map<String, Mode> clusters = new HashMap<>();
        for (String part : text.split(",", -1)) {
            String[] words = part.strip().split("\\s*=\\s*", 2);
            if (words.length == 1) {
                defaultMode = mode(words[0], text);
            } else {
                clusters.put(words[0], mode(words[1], text));
            }
        }
        return new SignatureRules(defaultMode, clusters);
    }

    private static Mode mode(String word, String text) {
        return Arrays.stream(Mode.values())
                .filter(mode -> mode.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "\"" + text
                                        + "\": expected off, warn or require, optionally with per-cluster modes such as \"require, orders=warn\""));
    }

    public Mode of(String cluster) {
        return clusters.getOrDefault(cluster, defaultMode);
    }

    @Override
    public String toString() {
        return defaultMode.name().toLowerCase(Locale.ROOT)
                + clusters.entrySet().stream()
                        .map(entry -> ", " + entry.getKey() + "="
                                + entry.getValue().name().toLowerCase(Locale.ROOT))
                        .sorted()
                        .collect(Collectors.joining());
    }
}
