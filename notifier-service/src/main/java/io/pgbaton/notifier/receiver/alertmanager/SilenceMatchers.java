package io.pgbaton.notifier.receiver.alertmanager;

import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.route.AlertLabels;
import io.pgbaton.notifier.route.Glob;
import io.pgbaton.notifier.route.LabelMatcher;
import io.pgbaton.notifier.route.Silence;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Converts a silence's name patterns to Alertmanager label matchers.
final class SilenceMatchers {

    private SilenceMatchers() {}

    /// Returns the label matchers that are equivalent to the scope.
    static List<LabelMatcher> of(Silence.Scope scope) {
        String clusters = scope.clusters().pattern();
        LabelMatcher cluster = isPlain(clusters)
                ? LabelMatcher.equal(AlertLabels.CLUSTER, clusters)
                : LabelMatcher.regex(AlertLabels.CLUSTER, pattern(clusters, ".*", "."));
        Set<String> names = names(scope.what());
        LabelMatcher name = names.size() == 1 && isPlain(scope.what().pattern())
                ? LabelMatcher.equal(AlertLabels.NAME, names.iterator().next())
                : LabelMatcher.regex(AlertLabels.NAME, "(?i)" + String.join("|", names));
        return List.of(name, cluster);
    }

    /// Alert names are CamelCase without underscores, so the patterns ignore case and underscores. An event that
    /// opens an incident is sent under the incident's name.
    private static Set<String> names(Glob what) {
        String glob = what.pattern();
        Set<String> names = new TreeSet<>();
        names.add(
                isPlain(glob)
                        ? AlertLabels.alertName(glob)
                        : AlertLabels.NAME_PREFIX + pattern(glob.replace("_", ""), ".*", ".?"));
        Arrays.stream(IncidentKind.values())
                .filter(kind -> !what.equals(Glob.ANY))
                .filter(kind -> kind.openingEvents().stream().anyMatch(begin -> what.matches(begin.wireName())))
                .forEach(kind -> names.add(AlertLabels.alertName(kind.wireName())));
        return names;
    }

    private static boolean isPlain(String glob) {
        return glob.indexOf('*') < 0 && glob.indexOf('?') < 0;
    }

    private static String pattern(String glob, String any, String one) {
        return glob.chars()
                .mapToObj(letter -> switch (letter) {
                    case '*' -> any;
                    case '?' -> one;
                    case '-' -> "-";
                    default ->
                        Character.isLetterOrDigit(letter) || letter == '_'
                                ? Character.toString(letter)
                                : Pattern.quote(Character.toString(letter));
                })
                .collect(Collectors.joining());
    }
}
