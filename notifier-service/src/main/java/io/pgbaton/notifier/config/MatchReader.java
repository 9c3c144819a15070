package io.pgbaton.notifier.config;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.text.SpellingSuggester;
import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.route.ClusterLabels;
import io.pgbaton.notifier.route.EventMatcher;
import io.pgbaton.notifier.route.Glob;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// Parses a `match` section. An event pattern that matches no known event type is rejected, because such a typo
/// would otherwise suppress notifications unnoticed.
final class MatchReader {

    static final String LABEL = "[a-zA-Z_][a-zA-Z0-9_]*";
    private static final String SEVERITIES =
            Arrays.stream(Severity.values()).map(Enum::name).collect(Collectors.joining(", "));
    private static final List<String> KINDS =
            Arrays.stream(EventKind.values()).map(EventKind::wireName).toList();

    private MatchReader() {}

    static final List<KeyDefinition> KEYS = List.of(
            KeyDefinition.texts("events", "event types; * matches any text and ? matches one character (default *)"),
            KeyDefinition.texts("clusters", "cluster names, with the same wildcards (default *)"),
            KeyDefinition.text("severity", "minimum severity: " + SEVERITIES + " (default INFO)"),
            KeyDefinition.map("labels", "labels that the cluster must all have, as assigned in the clusters section"));

    static EventMatcher read(ConfigNode section, ClusterLabels known) throws InvalidSubscriptionsException {
        if (!section.isPresent()) {
            return EventMatcher.EVERYTHING;
        }
        section.allowOnly(KEYS);
        List<Glob> events = globs(section.at("events"));
        for (Glob glob : events) {
            if (KINDS.stream().noneMatch(glob::matches)) {
                throw section.at("events")
                        .invalid("\"" + glob + "\" matches no event type; valid types are " + String.join(", ", KINDS)
                                + SpellingSuggester.suggest(glob.pattern(), KINDS));
            }
        }
        return new EventMatcher(
                events,
                globs(section.at("clusters")),
                severity(section.at("severity")),
                new EventMatcher.Labels(section.at("labels").texts(LABEL), known));
    }

    /// Parses the `clusters` section, which maps cluster name patterns to labels.
    static ClusterLabels labels(ConfigNode clusters) throws InvalidSubscriptionsException {
        List<ClusterLabels.LabelRule> all = new ArrayList<>();
        for (ConfigNode pattern : clusters.children()) {
            all.add(new ClusterLabels.LabelRule(glob(pattern, pattern.name()), pattern.texts(LABEL)));
        }
        return new ClusterLabels(all);
    }

    static List<Glob> globs(ConfigNode section) throws InvalidSubscriptionsException {
        List<Glob> globs = new ArrayList<>();
        for (ConfigNode each : section.elements()) {
            globs.add(glob(each, each.text()));
        }
        return globs.isEmpty() ? List.of(Glob.ANY) : globs;
    }

    private static Glob glob(ConfigNode section, String pattern) throws InvalidSubscriptionsException {
        if (!pattern.matches("[a-z0-9_*?-]+")) {
            throw section.invalid("\"" + pattern + "\" is not a valid pattern: use a-z, 0-9, _, -, * and ?");
        }
        return new Glob(pattern);
    }

    private static Severity severity(ConfigNode section) throws InvalidSubscriptionsException {
        Optional<String> text = section.optionalText();
        if (text.isEmpty()) {
            return Severity.INFO;
        }
        for (Severity severity : Severity.values()) {
            if (severity.name().equals(text.get().toUpperCase(Locale.ROOT))) {
                return severity;
            }
        }
        throw section.invalid("\"" + text.get() + "\" is not one of " + SEVERITIES);
    }
}
