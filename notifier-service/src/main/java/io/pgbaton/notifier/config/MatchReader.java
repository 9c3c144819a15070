package io.pgbaton.notifier.config;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.KnownKey;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.config.section.Spelling;
import io.pgbaton.notifier.matching.Glob;
import io.pgbaton.notifier.route.ClusterLabels;
import io.pgbaton.notifier.route.Match;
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

    static final List<KnownKey> KEYS = List.of(
            KnownKey.texts("events", "event types; * matches any text and ? matches one character (default *)"),
            KnownKey.texts("clusters", "cluster names, with the same wildcards (default *)"),
            KnownKey.text("severity", "minimum severity: " + SEVERITIES + " (default INFO)"),
            KnownKey.map("labels", "labels that the cluster must all have, as assigned in the clusters section"));

    static Match read(Section section, ClusterLabels known) throws InvalidSubscriptions {
        if (!section.isThere()) {
            return Match.EVERYTHING;
        }
        section.allowOnly(KEYS);
        List<Glob> events = globs(section.at("events"));
        for (Glob glob : events) {
            if (KINDS.stream().noneMatch(glob::matches)) {
                throw section.at("events")
                        .wrong("\"" + glob + "\" matches no event type; valid types are " + String.join(", ", KINDS)
                                + Spelling.meant(glob.pattern(), KINDS));
            }
        }
        return new Match(
                events,
                globs(section.at("clusters")),
                severity(section.at("severity")),
                new Match.Labels(section.at("labels").texts(LABEL), known));
    }

    /// Parses the `clusters` section, which maps cluster name patterns to labels.
    static ClusterLabels labels(Section clusters) throws InvalidSubscriptions {
        List<ClusterLabels.Labelled> all = new ArrayList<>();
        for (Section pattern : clusters.named()) {
            all.add(new ClusterLabels.Labelled(glob(pattern, pattern.name()), pattern.texts(LABEL)));
        }
        return new ClusterLabels(all);
    }

    static List<Glob> globs(Section section) throws InvalidSubscriptions {
        List<Glob> globs = new ArrayList<>();
        for (Section each : section.each()) {
            globs.add(glob(each, each.text()));
        }
        return globs.isEmpty() ? List.of(Glob.ANY) : globs;
    }

    private static Glob glob(Section section, String pattern) throws InvalidSubscriptions {
        if (!pattern.matches("[a-z0-9_*?-]+")) {
            throw section.wrong("\"" + pattern + "\" is not a valid pattern: use a-z, 0-9, _, -, * and ?");
        }
        return new Glob(pattern);
    }

    private static Severity severity(Section section) throws InvalidSubscriptions {
        Optional<String> text = section.optionalText();
        if (text.isEmpty()) {
            return Severity.INFO;
        }
        for (Severity severity : Severity.values()) {
            if (severity.name().equals(text.get().toUpperCase(Locale.ROOT))) {
                return severity;
            }
        }
        throw section.wrong("\"" + text.get() + "\" is not one of " + SEVERITIES);
    }
}
