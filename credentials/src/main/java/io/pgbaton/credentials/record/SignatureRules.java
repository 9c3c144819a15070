package io.pgbaton.credentials.record;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// What becomes of records that are not signed well, for each cluster: so a fleet that runs can be given keys one
/// cluster after the other.
public record SignatureRules(Mode usual, Map<String, Mode> clusters) {

    public enum Mode {
        /// Signatures are not looked at.
        OFF,
        /// Records count as they are; what is wrong with them is counted and said.
        WARN,
        /// Only what is signed well counts.
        REQUIRE
    }

    public SignatureRules {
        clusters = Map.copyOf(clusters);
    }

    public static SignatureRules all(Mode mode) {
        return new SignatureRules(mode, Map.of());
    }

    /// `require`, or `require, orders=warn, billing=off`. Throws `IllegalArgumentException` with a line that says what
    /// is expected.
    public static SignatureRules parse(String text) {
        Mode usual = Mode.REQUIRE;
        Map<String, Mode> clusters = new HashMap<>();
        for (String part : text.split(",", -1)) {
            String[] words = part.strip().split("\\s*=\\s*", 2);
            if (words.length == 1) {
                usual = mode(words[0], text);
            } else {
                clusters.put(words[0], mode(words[1], text));
            }
        }
        return new SignatureRules(usual, clusters);
    }

    private static Mode mode(String word, String text) {
        return Arrays.stream(Mode.values())
                .filter(mode -> mode.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "\"" + text
                                        + "\": off, warn or require is expected, and for single clusters such as \"require, orders=warn\""));
    }

    public Mode of(String cluster) {
        return clusters.getOrDefault(cluster, usual);
    }

    @Override
    public String toString() {
        return usual.name().toLowerCase(Locale.ROOT)
                + clusters.entrySet().stream()
                        .map(each -> ", " + each.getKey() + "="
                                + each.getValue().name().toLowerCase(Locale.ROOT))
                        .sorted()
                        .collect(Collectors.joining());
    }
}
