package io.pgbaton.notifier.route;

import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.message.EventMessage;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The labels that identify an incident in Alertmanager. They do not change while it is open.
public final class AlertLabels {

    public static final String NAME = "alertname";
    public static final String CLUSTER = "cluster";
    private static final String SEVERITY = "severity";
    private static final String ABOUT = "about";

    /// The reserved label names, which cluster labels cannot override.
    public static final Set<String> NAMES = Set.of(NAME, CLUSTER, SEVERITY, ABOUT);

    /// The prefix of all pgbaton alert names, including those of the Prometheus alerting rules.
    public static final String NAME_PREFIX = "Pgbaton";

    private AlertLabels() {}

    public static Map<String, String> of(Notice notice) {
        Map<String, String> labels = new TreeMap<>(notice.labels());
        labels.keySet().removeAll(NAMES);
        labels.put(NAME, alertName(notice.key().what()));
        labels.put(CLUSTER, notice.event().cluster().name());
        labels.put(SEVERITY, EventMessage.level(notice.severity()));
        if (!notice.key().about().isEmpty()) {
            labels.put(ABOUT, notice.key().about());
        }
        return labels;
    }

    /// Converts a name to Prometheus's alert naming style, such as `PgbatonPrimaryLost`.
    public static String alertName(String what) {
        return Arrays.stream(what.split("[^A-Za-z0-9]+"))
                .filter(word -> !word.isEmpty())
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining("", NAME_PREFIX, ""));
    }
}
