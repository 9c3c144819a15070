package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.ReplayState;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a running standby that is not streaming, or that streams from a different upstream than the view
/// specifies. A standby whose replay is held back ([ReplayState]) is not expected to stream.
public final class StandbyDetached implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "standby_detached",
                    Severity.WARNING,
                    "a running standby is not streaming, or is streaming from the wrong upstream",
                    "Check the standby's server log. Common causes are a rejected login (`pg_hba.conf`), no free WAL sender, and WAL that"
                            + " the upstream has removed (run `pgbaton node rejoin` or `pgbaton standby clone`). See `docs/troubleshooting/replication-problems.md`.")
            .withHealth(Health.DEGRADED);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        if (now.isStandbyCluster()) {
            return now.nodes().stream()
                    .filter(node -> now.isReporting(node)
                            && now.node(node).serves(Role.STANDBY)
                            && !now.node(node).isStreaming())
                    .filter(node -> !now.node(node)
                            .standbyClusterRole()
                            .equals(Optional.of(AgentReport.StandbyClusterRole.ARCHIVE_LEADER)))
                    .map(node -> KIND.found(
                            node, "The node %s of the standby cluster is not streaming.".formatted(now.name(node))));
        }
        return now.view().members().stream()
                .filter(member -> now.isReporting(member.node())
                        && !now.isForeign(member.node())
                        && now.node(member.node()).serves(Role.STANDBY)
                        && member.upstream() != null)
                .flatMap(member -> examine(now, member.node(), member.upstream()));
    }

    private static Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId standby, NodeId upstream) {
        if (!now.node(standby).isStreaming()) {
            return now.replay(standby) != ReplayState.NORMAL
                    ? Stream.empty()
                    : Stream.of(KIND.found(
                            standby,
                            "The standby %s is not attached to its upstream %s."
                                    .formatted(now.name(standby), now.name(upstream))));
        }
        return now.node(standby).upstream().filter(actual -> !actual.equals(upstream)).stream()
                .map(actual -> KIND.found(
                        standby,
                        "The standby %s is streaming from %s instead of %s."
                                .formatted(now.name(standby), now.name(actual), now.name(upstream))));
    }
}
