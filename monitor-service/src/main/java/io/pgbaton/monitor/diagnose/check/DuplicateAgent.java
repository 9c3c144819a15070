package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.MonitoredNode;
import java.util.stream.Stream;

/// Finds a second agent that uses the ID of a node that already has an active agent (rule D2). The usual cause is a
/// copied agent.conf. The second agent's reports are ignored.
public final class DuplicateAgent implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "duplicate_agent",
                    Severity.ERROR,
                    "two agents use the same node ID, usually because an `agent.conf` was copied",
                    "Stop the ignored agent, or give it a unique `node_id`. See `docs/troubleshooting/agent-not-starting.md`.")
            .withHealth(Health.DEGRADED);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.state().duplicateAgents().ids().stream()
                .flatMap(node ->
                        now.secondAgent(node).map(second -> KIND.found(node, message(now, node, second))).stream());
    }

    private static String message(ClusterSnapshot now, NodeId node, MonitoredNode second) {
        String where = second.profile()
                .map(profile -> profile.address().url())
                .filter(url -> !url.isEmpty())
                .map(" at "::concat)
                .orElse("");
        return "A second agent%s uses the node ID %s of %s and is ignored. Stop it, or give it a unique node_id."
                .formatted(where, node, now.name(node));
    }
}
