package io.pgbaton.notifier.route;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.matching.Glob;
import java.util.List;
import java.util.Map;

/// Selects events by type, cluster, minimum severity and labels. Types are matched by name pattern, so event types
/// unknown to this version are routed like any other.
public record Match(List<Glob> events, List<Glob> clusters, Severity minimum, Labels labels) {

    public static final Match EVERYTHING = new Match(List.of(Glob.ANY), List.of(Glob.ANY), Severity.INFO, Labels.ANY);

    /// The required labels, and the rules that assign labels to clusters.
    public record Labels(Map<String, String> wanted, ClusterLabels known) {

        public static final Labels ANY = new Labels(Map.of(), ClusterLabels.NONE);

        public Labels {
            wanted = Map.copyOf(wanted);
        }
    }

    public Match {
        events = List.copyOf(events);
        clusters = List.copyOf(clusters);
    }

    public boolean accepts(ClusterEvent event) {
        return isAbout(event) && wants(event.subject().kind(), event.outcome().severity());
    }

    /// Whether this matches any event that can open the notice's incident.
    public boolean concerns(Notice notice) {
        return isAbout(notice.event())
                && IncidentKind.named(notice.key().what()).stream()
                        .flatMap(kind -> kind.begins().stream())
                        .anyMatch(begin ->
                                wants(begin.wireName(), notice.isFinding() ? found(notice) : begin.severity()));
    }

    /// If a finding's original severity is unknown, assumes the highest, so that every receiver that may have been
    /// alerted gets the resolution.
    private static Severity found(Notice notice) {
        return notice.outset() == null && notice.turn().calms() ? Severity.CRITICAL : notice.severity();
    }

    private boolean isAbout(ClusterEvent event) {
        return matchesAny(clusters, event.cluster().name()) && labels.known.has(event, labels.wanted);
    }

    private boolean wants(String kind, Severity severity) {
        return severity.compareTo(minimum) >= 0 && matchesAny(events, kind);
    }

    private static boolean matchesAny(List<Glob> globs, String text) {
        return globs.stream().anyMatch(glob -> glob.matches(text));
    }
}
