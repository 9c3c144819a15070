package io.pgbaton.contracts.text;

import java.util.Collection;
import java.util.Comparator;

/// Suggests the closest known name for a misspelled one.
public final class SpellingSuggester {

    private static final int MAX_DISTANCE = 3;

    private SpellingSuggester() {}

    /// Returns a message suffix such as `; did you mean "severity"?`, or an empty string if no name is close.
    public static String suggest(String input, Collection<String> known) {
        return known.stream()
                .min(Comparator.comparingInt((String name) -> editDistance(input, name))
                        .thenComparing(Comparator.naturalOrder()))
                .filter(name -> editDistance(input, name) <= Math.min(MAX_DISTANCE, (name.length() + 1) / 3))
                .map(name -> "; did you mean \"" + name + "\"?")
                .orElse("");
    }

    /// Returns the Levenshtein distance.
    private static int editDistance(String one, String other) {
        int[] row = new int[other.length() + 1];
        for (int j = 0; j <= other.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int before = row[0];
            row[0] = i;
            for (int j = 1; j <= other.length(); j++) {
                int changed = before + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                before = row[j];
                row[j] = Math.min(changed, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[other.length()];
    }
}
