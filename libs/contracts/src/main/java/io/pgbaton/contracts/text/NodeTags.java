package io.pgbaton.contracts.text;

import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The tags of one node, as in Patroni. Three of them control pgbaton, and all can be used in health checks.
public record NodeTags(Map<String, String> values) {

    public static final String NOLOADBALANCE = "noloadbalance";
    public static final String NOSYNC = "nosync";
    public static final String SYNC_PRIORITY = "sync_priority";

    private static final int MAX_TAGS = 32;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,62}");
    private static final Pattern VALUE = Pattern.compile("[ -~&&[^,]]{1,100}");

    /// Parses `name=value, name=value`. Throws `IllegalArgumentException` with a message for the user.
    public static Map<String, String> parse(String text) {
        Map<String, String> tags = new TreeMap<>();
        for (String item : text.isBlank() ? new String[0] : text.split(",", -1)) {
            String[] pair = item.split("=", 2);
            if (pair.length < 2 || tags.put(canonicalName(pair[0].strip()), pair[1].strip()) != null) {
                throw new IllegalArgumentException("expected NAME=VALUE once for each tag, such as noloadbalance=true");
            }
        }
        return validated(tags);
    }

    /// Returns the tags in their stored form. Throws `IllegalArgumentException` with a message for the user.
    public static Map<String, String> validated(Map<String, String> tags) {
        if (tags.size() > MAX_TAGS) {
            throw new IllegalArgumentException("a node can have at most " + MAX_TAGS + " tags");
        }
        Map<String, String> result = new TreeMap<>();
        tags.forEach((name, value) -> {
            if (!isTag(name, value)) {
                throw new IllegalArgumentException(
                        "a tag's name must have 1 to 63 letters, digits, _, . or -, and its value 1 to 100 ASCII characters other than a comma");
            }
            result.put(canonicalName(name), canonicalValue(canonicalName(name), value));
        });
        return Collections.unmodifiableMap(result);
    }

    /// Returns the well-formed tags of an untrusted record.
    public static Map<String, String> of(@Nullable Map<String, String> untrusted) {
        if (untrusted == null || untrusted.isEmpty()) {
            return Map.of();
        }
        Map<String, String> tags = new TreeMap<>();
        untrusted.forEach((name, value) -> {
            if (tags.size() < MAX_TAGS && isTag(name, value)) {
                tags.put(name, value);
            }
        });
        return Collections.unmodifiableMap(tags);
    }

    private static boolean isTag(String name, @Nullable String value) {
        return value != null
                && NAME.matcher(name).matches()
                && VALUE.matcher(value).matches();
    }

    public static String canonicalName(String name) {
        return Stream.of(NOLOADBALANCE, NOSYNC, SYNC_PRIORITY)
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .orElse(name);
    }

    private static String canonicalValue(String name, String value) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case NOLOADBALANCE, NOSYNC ->
                switch (value.toLowerCase(Locale.ROOT)) {
                    case "true", "on", "yes", "1" -> "true";
                    case "false", "off", "no", "0" -> "false";
                    default -> throw new IllegalArgumentException(name + " must be true or false");
                };
            case SYNC_PRIORITY ->
                Optional.of(value)
                        .filter(NodeTags::isNumber)
                        .orElseThrow(() -> new IllegalArgumentException(name + " must be an integer"));
            // Accepting these as plain tags would suggest an effect that they do not have.
            case "nofailover", "failover_priority" ->
                throw new IllegalArgumentException(name + " is not a tag: set priority in agent.conf");
            case "replicatefrom" ->
                throw new IllegalArgumentException(name + " is not a tag: set upstream_node_id in agent.conf");
            case "clonefrom", "nostream" -> throw new IllegalArgumentException("the tag " + name + " is not supported");
            default -> value;
        };
    }

    private static boolean isNumber(String value) {
        return value.matches("-?\\d{1,9}");
    }

    public boolean isDrained() {
        return "true".equals(values.get(NOLOADBALANCE));
    }

    /// An explicit `nosync` takes precedence over `sync_priority`.
    public boolean mayBeSynchronous() {
        return values.containsKey(NOSYNC) ? !"true".equals(values.get(NOSYNC)) : syncPriority() > 0;
    }

    public int syncPriority() {
        String value = values.get(SYNC_PRIORITY);
        return value != null && isNumber(value) ? Integer.parseInt(value) : 1;
    }

    public NodeTags overriddenBy(Map<String, String> others) {
        Map<String, String> merged = new TreeMap<>(values);
        merged.putAll(others);
        return new NodeTags(merged);
    }

    /// Returns the syntax that [#parse] reads.
    public String format() {
        return values.entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
    }
}
