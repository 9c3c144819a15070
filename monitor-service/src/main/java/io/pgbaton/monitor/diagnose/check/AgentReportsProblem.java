package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Reports a problem with a server or its host that only the local agent can detect.
public final class AgentReportsProblem implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "server_degraded",
                    Severity.WARNING,
                    "the server is running, but its agent reports a problem with the server or its host",
                    "The finding's details describe the problem and how to fix it. For replication issues, see `docs/troubleshooting/replication-problems.md`.")
            .withHealth(Health.DEGRADED);

    private static final Set<Reason> COVERED_BY_OTHER_CHECKS = EnumSet.of(
            Reason.STANDBY_DETACHED,
            Reason.SERVER_CRASHED,
            Reason.SERVER_HUNG,
            Reason.STORAGE_STALLED,
            Reason.REPLICATION_STALLED);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        Stream<ClusterFinding> rejectedClients = now.view().primary().stream()
                .flatMap(primary -> now.fitness()
                        .describe(primary, Defect::rejectsClients)
                        .limit(1)
                        .map(why -> KIND.found(primary, why + ".").about("CLIENTS_REJECTED")));
        return Stream.concat(troubles(now), rejectedClients);
    }

    private static Stream<ClusterFinding> troubles(ClusterSnapshot now) {
        return now.nodes().stream()
                .filter(node -> now.isReporting(node) && !now.isForeign(node))
                .flatMap(node ->
                        now.node(node).condition().stream().flatMap(condition -> examine(now, node, condition)));
    }

    private static Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node, NodeDescribed.Condition condition) {
        Reason trouble = condition.trouble();
        if (trouble == null || COVERED_BY_OTHER_CHECKS.contains(trouble)) {
            return Stream.empty();
        }
        String details = Objects.requireNonNullElse(condition.details(), trouble.meaning());
        return Stream.of(KIND.found(node, "%s: %s.".formatted(now.name(node), details.replaceFirst("\\.$", "")))
                .about(trouble.name()));
    }
}
