package io.pgbaton.notifier.route;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Turn;
import io.pgbaton.notifier.matching.AlertLabels;
import io.pgbaton.notifier.matching.Glob;
import io.pgbaton.notifier.matching.LabelMatcher;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// A time in which people are not told of something: maintenance, or a fault that is known.
public record Silence(String id, Scope scope, Instant from, Instant until, Because because) {

    /// Which clusters and which incidents or events, by their names. `sideEffects`: only what operators' work
    /// does to servers, neither its result nor a lost primary. `labels` are conditions on the labels of alerts
    /// besides, of a silence that was made at Alertmanager.
    public record Scope(Glob clusters, Glob what, boolean sideEffects, List<LabelMatcher> labels) {

        public Scope {
            labels = List.copyOf(labels);
        }

        public Scope(Glob clusters, Glob what, boolean sideEffects) {
            this(clusters, what, sideEffects, List.of());
        }
    }

    /// Who wanted it, and why.
    public record Because(String by, String reason) {}

    /// While an operator's request is carried out, what it does to servers is no news.
    public static Silence during(RequestId request, ClusterId cluster, Instant from, Instant until) {
        return new Silence(
                "request_" + request.value(),
                new Scope(new Glob(cluster.name()), Glob.ANY, true),
                from,
                until,
                new Because("pgbaton", "request " + request.value() + " is carried out"));
    }

    public boolean covers(Notice notice, Instant now) {
        return !now.isBefore(from)
                && !isOver(now)
                && (!scope.sideEffects || isSideEffect(notice))
                && scope.clusters.matches(notice.event().cluster().name())
                && (scope.what.matches(notice.key().what())
                        || scope.what.matches(notice.event().subject().kind()))
                && hasLabels(notice);
    }

    public boolean isOver(Instant now) {
        return !now.isBefore(until);
    }

    private boolean hasLabels(Notice notice) {
        if (scope.labels.isEmpty()) {
            return true;
        }
        Map<String, String> labels = AlertLabels.of(notice);
        return scope.labels.stream().allMatch(matcher -> matcher.matches(labels));
    }

    /// A finding has lasted for longer than a request's doings do.
    private static boolean isSideEffect(Notice notice) {
        return notice.turn() != Turn.PASSES
                && !notice.isFinding()
                && notice.kind().filter(IncidentKind::isUrgent).isEmpty();
    }

    public String inWords() {
        return "silenced by " + because.by + " until " + until + ": " + because.reason;
    }
}
