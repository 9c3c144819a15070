package io.pgbaton.monitor.fleet;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The configured thresholds by finding name, such as `16MB, reports-*=1GB, location:dc2=64MB, tier:1=4MB`. The
/// first value applies everywhere, and later ones override it by cluster name, node location or label. The last
/// match wins. `off` disables the finding, and `on` selects its default threshold.
public record FindingThresholds(Map<String, List<Rule>> rules) {

    public static final FindingThresholds DEFAULTS = new FindingThresholds(Map.of());

    private static final String LOCATION = "location";

    public FindingThresholds {
        rules = Map.copyOf(rules);
    }

    /// One rule. `limit` is null for the default threshold and NaN if the finding is disabled.
    public record Rule(Selector selector, @Nullable Double limit) {}

    /// The scope of a rule. `key` is a label name, `location`, or empty for the cluster name.
    public record Selector(String key, Pattern value) {

        private static final Selector ALL = new Selector("", Pattern.compile(".*"));

        private static Selector parse(String text) {
            int colon = text.indexOf(':');
            String value = text.substring(colon + 1).strip();
            return new Selector(
                    colon < 0 ? "" : text.substring(0, colon).strip(),
                    Pattern.compile("\\Q" + value.replace("\\E", "").replace("*", "\\E.*\\Q") + "\\E"));
        }

        private boolean matches(FindingScope site) {
            String found = switch (key) {
                case "" -> site.cluster();
                case LOCATION -> site.location();
                default -> site.labels().get(key);
            };
            return found != null && value.matcher(found).matches();
        }
    }

    /// Parses the rules of one finding. `quantity` is empty for a finding without a threshold, which accepts only
    /// `on` and `off`. Throws `IllegalArgumentException` if the text is invalid.
    public static List<Rule> parse(String text, Optional<Quantity> quantity) {
        List<Rule> rules = new ArrayList<>();
        for (String item : text.split(",", -1)) {
            int equals = item.indexOf('=');
            Selector selector = equals < 0 ? Selector.ALL : Selector.parse(item.substring(0, equals));
            rules.add(new Rule(selector, limit(item.substring(equals + 1).strip(), quantity)));
        }
        return List.copyOf(rules);
    }

    private static @Nullable Double limit(String text, Optional<Quantity> quantity) {
        return switch (text) {
            case "on" -> null;
            case "off" -> Double.NaN;
            default ->
                quantity.map(unit -> unit.parse(text))
                        .orElseThrow(() -> new IllegalArgumentException("\"" + text
                                + "\" is invalid: this finding has no threshold, so the value must be on or off"));
        };
    }

    /// Returns the threshold of `finding` in this scope, or `defaultValue`. NaN disables the finding because every
    /// comparison with it is false.
    public double of(String finding, double defaultValue, Supplier<FindingScope> site) {
        List<Rule> findingRules = rules.getOrDefault(finding, List.of());
        if (findingRules.isEmpty()) {
            return defaultValue;
        }
        FindingScope where = site.get();
        return findingRules.reversed().stream()
                .filter(rule -> rule.selector().matches(where))
                .findFirst()
                .map(rule -> rule.limit() == null ? defaultValue : rule.limit())
                .orElse(defaultValue);
    }
}
