package io.pgbaton.contracts.text;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Labels for grouping and filtering clusters, such as `team=payments, tier=1`. Names are valid metric labels, and
/// values need no escaping.
public final class Labels {

    /// The syntax, as text for error messages.
    public static final String RULE = "at most 16 comma-separated name=value pairs, such as"
            + " team=payments, tier=1; a name consists of a-z, 0-9 and _, and must not be cluster, node or location";

    private static final int MAX_LABELS = 16;
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]{0,30}");
    private static final Pattern VALUE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._/@+-]{0,62}");
    /// Built-in attributes, which a filter could not distinguish from labels of the same name.
    private static final Set<String> RESERVED_NAMES = Set.of("cluster", "node", "location");

    private Labels() {}

    /// Throws `IllegalArgumentException` with [#RULE] if the text is invalid.
    public static Map<String, String> parse(String text) {
        NavigableMap<String, String> labels = new TreeMap<>();
        for (String item : text.isBlank() ? new String[0] : text.split(",", -1)) {
            int equals = item.indexOf('=');
            String name = item.substring(0, Math.max(0, equals)).strip();
            String value = item.substring(equals + 1).strip();
            if (!isLabel(name, value) || labels.put(name, value) != null || labels.size() > MAX_LABELS) {
                throw new IllegalArgumentException(RULE);
            }
        }
        return Collections.unmodifiableSortedMap(labels);
    }

    /// Returns the valid labels of an untrusted record, sorted by name.
    public static Map<String, String> of(Map<String, String> untrusted) {
        NavigableMap<String, String> labels = new TreeMap<>();
        untrusted.forEach((name, value) -> {
            if (labels.size() < MAX_LABELS && isLabel(name, value)) {
                labels.put(name, value);
            }
        });
        return Collections.unmodifiableSortedMap(labels);
    }

    private static boolean isLabel(String name, String value) {
        return NAME.matcher(name).matches() && VALUE.matcher(value).matches() && !RESERVED_NAMES.contains(name);
    }

    /// Merges sets of labels. Later sets take precedence.
    public static Map<String, String> merged(Collection<Map<String, String>> labelSets) {
        NavigableMap<String, String> labels = new TreeMap<>();
        labelSets.forEach(labels::putAll);
        return Collections.unmodifiableSortedMap(labels);
    }
}
