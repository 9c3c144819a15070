package io.pgbaton.monitor.web;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.Obstacle;
import io.pgbaton.contracts.operation.DrillResult;
import io.pgbaton.monitor.diagnose.ClusterReadiness;
import io.pgbaton.monitor.diagnose.Diagnosis;
import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.diagnose.StatusReport;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.SizeText;
import io.pgbaton.service.access.Caller;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The template model of the cluster page, including the actions available to the user.
public record ClusterPage(
        String name, Overview standing, ClusterActions actions, List<TopologyNode> roots, Forecast forecast) {

    /// The page header. `synchronous` describes the synchronous standbys and is empty if there are none. `labels`
    /// have the form `team=payments`.
    public record Overview(
            HealthBadge health,
            String term,
            String phase,
            String synchronous,
            List<String> labels,
            List<String> issues,
            @Nullable Obstacle obstacle) {}

    /// The failover readiness: the score, its deductions, and in `cost` the expected downtime and data loss.
    public record Forecast(
            int score,
            List<Reason> reasons,
            String cost,
            @Nullable DrillResult drill) {}

    /// A deduction from the score. `finding` is empty if there is no finding to link to.
    public record Reason(int points, String sentence, String finding) {

        private static Reason of(ClusterReadiness.Reason reason) {
            boolean hasAdvice = Diagnosis.check(reason.finding()).isPresent();
            return new Reason(reason.points(), reason.sentence(), hasAdvice ? reason.finding() : "");
        }
    }

    static ClusterPage of(ClusterSnapshot now, FailoverParameters settings, Caller caller) {
        ClusterStatus status = StatusReport.of(now);
        return new ClusterPage(
                status.cluster().name(),
                standing(status, now),
                ClusterActions.of(now, caller),
                TopologyNode.tree(status),
                forecast(
                        ClusterReadiness.of(now, settings),
                        now.view().policy().managedState().drill()));
    }

    private static Overview standing(ClusterStatus status, ClusterSnapshot now) {
        return new Overview(
                HealthBadge.of(status.health()),
                status.standing().term().toString(),
                status.standing().phase(),
                now.view()
                        .policy()
                        .commitsWaitFor()
                        .map(set -> synchronous(set, now))
                        .orElse(""),
                labels(status.labels()),
                status.standing().issues(),
                status.obstacle());
    }

    private static Forecast forecast(ClusterReadiness readiness, @Nullable DrillResult drill) {
        return new Forecast(
                readiness.score(), readiness.reasons().stream().map(Reason::of).toList(), cost(readiness), drill);
    }

    private static String cost(ClusterReadiness readiness) {
        Long millis = readiness.expectedMillis();
        if (millis == null) {
            return "No standby would be promoted automatically.";
        }
        Long bytes = readiness.expectedLossBytes();
        return String.format(
                Locale.ROOT,
                "If the primary's host failed, writes would be unavailable for about %.1f s, and %s.",
                millis / 1_000.0,
                readiness.lossless() ? "no acknowledged commit would be lost" : loss(bytes));
    }

    private static String loss(@Nullable Long bytes) {
        if (bytes == null) {
            return "the amount of data loss is unknown";
        }
        return bytes == 0
                ? "the latest commits could be lost, because replication is asynchronous"
                : "the last " + SizeText.of(bytes) + " of WAL could be lost";
    }

    private static String synchronous(ClusterPolicy.Synchronous set, ClusterSnapshot now) {
        if (set.standbys().stream().anyMatch(now.view()::isPrimary)) {
            return "the first standbys (commits are blocked)";
        }
        String names = set.standbys().stream().map(now::name).collect(Collectors.joining(", "));
        return set.required() == 0 ? "" : "%d of %s".formatted(set.required(), names);
    }

    private static List<String> labels(Map<String, String> labels) {
        return labels.entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .toList();
    }
}
