package io.pgbaton.monitor.diagnose.node;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.monitor.diagnose.finding.ClusterCheck;
import io.pgbaton.monitor.diagnose.finding.ClusterFinding;
import io.pgbaton.monitor.diagnose.finding.FindingKind;
import io.pgbaton.monitor.fleet.ClusterNow;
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
            .leaving(Health.DEGRADED);

    private static final Set<Reason> SAID_BY_OTHERS = EnumSet.of(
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
    public Stream<ClusterFinding> examine(ClusterNow now) {
        return now.nodes().stream()
                .filter(node -> now.isFresh(node) && !now.isForeign(node))
                .flatMap(node -> now.node(node).wrong().stream().flatMap(wrong -> examine(now, node, wrong)));
    }

    private static Stream<ClusterFinding> examine(ClusterNow now, NodeId node, NodeDescribed.Condition wrong) {
        Reason trouble = wrong.trouble();
        if (trouble == null || SAID_BY_OTHERS.contains(trouble)) {
            return Stream.empty();
        }
        String words = Objects.requireNonNullElse(wrong.details(), trouble.meaning());
        return Stream.of(
                KIND.found(node, "%s: %s.".formatted(now.name(node), words)).about(trouble.name()));
    }
}
