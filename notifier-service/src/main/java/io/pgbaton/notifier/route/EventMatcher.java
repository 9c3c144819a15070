package io.pgbaton.notifier.route;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.incident.IncidentKey;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.Notice;
import java.util.List;
import java.util.Map;

/// Selects events by type, cluster, minimum severity and labels. Types are matched by name pattern, so event types
/// unknown to this version are routed like any other.
public record EventMatcher(List<Glob> events, List<Glob> clusters, Severity minimum, Labels labels) {

    public static final EventMatcher EVERYTHING =
            new EventMatcher(List.of(Glob.ANY), List.of(Glob.ANY), Severity.INFO, Labels.ANY);

    /// The required labels, and the rules that assign labels to clusters.
    public record Labels(Map<String, String> wanted, ClusterLabels known) {

        public static final Labels ANY = new Labels(Map.of(), ClusterLabels.NONE);

        public Labels {
            wanted = Map.copyOf(wanted);
        }
    }

    public EventMatcher {
        events = List.copyOf(events);
        clusters = List.copyOf(clusters);
    }

    public boolean accepts(ClusterEvent event) {
        return matchesCluster(event)
                && matchesEvent(event.subject().kind(), event.outcome().severity());
    }

    boolean acceptsAllWarnings() {
        return events.contains(Glob.ANY)
                && clusters.contains(Glob.ANY)
                && labels.wanted.isEmpty()
                && minimum.compareTo(Severity.WARNING) <= 0;
    }

    /// Whether this matches any event that can open the notice's incident.
    public boolean matchesIncident(Notice notice) {
        // A Kafka outage affects every cluster.
        return (matchesCluster(notice.event()) || notice.key().equals(IncidentKey.KAFKA))
                && IncidentKind.named(notice.key().what()).stream()
                        .flatMap(kind -> kind.openingEvents().stream())
                        .anyMatch(opening -> matchesEvent(
                                opening.wireName(), notice.isFinding() ? findingSeverity(notice) : opening.severity()));
    }

    /// If a finding's original severity is unknown, assumes the highest, so that every receiver that may have been
    /// alerted gets the resolution.
    private static Severity findingSeverity(Notice notice) {
        return notice.initialState() == null && notice.transition().isAcknowledgedOrResolved()
                ? Severity.CRITICAL
                : notice.severity();
    }

    private boolean matchesCluster(ClusterEvent event) {
        return matchesAny(clusters, event.cluster().name()) && labels.known.has(event, labels.wanted);
    }

    private boolean matchesEvent(String kind, Severity severity) {
        return severity.compareTo(minimum) >= 0 && matchesAny(events, kind);
    }

    private static boolean matchesAny(List<Glob> globs, String text) {
        return globs.stream().anyMatch(glob -> glob.matches(text));
    }
}
