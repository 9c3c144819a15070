package io.pgbaton.notifier.route;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// Suppresses matching notifications for a period, such as during maintenance or a known fault.
public record Silence(String id, Scope scope, Instant from, Instant until, Origin origin) {

    /// What a silence matches: name patterns for clusters and for incident or event types.
    ///
    /// @param sideEffects match only the side effects of an operator request on servers, not its result or a lost
    ///   primary
    /// @param labels additional label matchers of a silence imported from Alertmanager
    public record Scope(Glob clusters, Glob what, boolean sideEffects, List<LabelMatcher> labels) {

        public Scope {
            labels = List.copyOf(labels);
        }

        public Scope(Glob clusters, Glob what, boolean sideEffects) {
            this(clusters, what, sideEffects, List.of());
        }
    }

    /// The user who created the silence, and the reason.
    public record Origin(String by, String reason) {}

    /// Creates the silence that suppresses the side effects of an operator request in progress.
    public static Silence during(RequestId request, ClusterId cluster, Instant from, Instant until) {
        return new Silence(
                "request_" + request.value(),
                new Scope(new Glob(cluster.name()), Glob.ANY, true),
                from,
                until,
                new Origin("pgbaton", "request " + request.value() + " is in progress"));
    }

    public boolean covers(Notice notice, Instant now) {
        return !now.isBefore(from)
                && !isExpired(now)
                && (!scope.sideEffects || isSideEffect(notice))
                && scope.clusters.matches(notice.event().cluster().name())
                && (scope.what.matches(notice.key().what())
                        || scope.what.matches(notice.event().subject().kind()))
                && hasLabels(notice);
    }

    public boolean isExpired(Instant now) {
        return !now.isBefore(until);
    }

    private boolean hasLabels(Notice notice) {
        if (scope.labels.isEmpty()) {
            return true;
        }
        Map<String, String> labels = AlertLabels.of(notice);
        return scope.labels.stream().allMatch(matcher -> matcher.matches(labels));
    }

    /// Findings are not side effects, because they open only after a problem has lasted longer than a request does.
    private static boolean isSideEffect(Notice notice) {
        return notice.transition() != IncidentTransition.PASSES
                && !notice.isFinding()
                && notice.kind().filter(IncidentKind::isUrgent).isEmpty();
    }

    public String describe() {
        return "silenced by " + origin.by + " until " + until + ": " + origin.reason;
    }
}
