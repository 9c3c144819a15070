package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.stream.Stream;

/// Finds a registered node that is not sending heartbeats. [NoPrimary] covers the primary.
public final class NodeSilent implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "node_silent",
                    Severity.WARNING,
                    "a registered node is not sending heartbeats",
                    "Check the host, the agent (`systemctl status pgbaton-agent`) and its connection to Kafka. If the node is"
                            + " permanently gone, run `pgbaton standby unregister`. See `docs/troubleshooting/agent-not-starting.md`.")
            .withHealth(Health.DEGRADED);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.view().members().stream()
                .map(member -> member.node())
                .filter(node -> !now.view().isPrimary(node) && !now.isReporting(node))
                .map(node -> KIND.found(node, message(now, node)));
    }

    /// The message omits the heartbeat age, so that it stays identical while the problem lasts.
    private static String message(ClusterSnapshot now, NodeId node) {
        return now.node(node).heartbeat().isEmpty()
                ? "%s has not sent a heartbeat yet.".formatted(now.name(node))
                : "%s has stopped sending heartbeats.".formatted(now.name(node));
    }
}
