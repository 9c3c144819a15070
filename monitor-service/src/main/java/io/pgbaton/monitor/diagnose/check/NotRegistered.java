package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.stream.Stream;

/// Finds a node that sends heartbeats but was never registered or was unregistered by an operator.
public final class NotRegistered implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "node_not_registered",
                    Severity.WARNING,
                    "a node sends heartbeats but is not a member of the cluster",
                    "Run `pgbaton standby register` to add the node, or stop its agent. See `docs/troubleshooting/standby-not-rejoining.md`.")
            .withHealth(Health.DEGRADED)
            .withMinDuration(Duration.ofMinutes(2));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        if (now.view().wasRemoved() && !now.isStandbyCluster()) {
            return now.nodes().stream().map(node -> KIND.found(node, ofRemovedCluster(now, node)));
        }
        if (now.view().primary().isEmpty()) {
            return Stream.empty();
        }
        return now.nodes().stream()
                .filter(node -> now.isReporting(node)
                        && !now.isForeign(node)
                        && !now.isRegistered(node)
                        && now.role(node) != Role.WITNESS)
                .map(node -> KIND.found(node, message(now, node)));
    }

    private static String ofRemovedCluster(ClusterSnapshot now, NodeId node) {
        return ("%s is not registered: the cluster was removed, but its agent is still running. Stop the agent, or"
                        + " register the cluster again with pgbaton primary register.")
                .formatted(now.name(node));
    }

    private static String message(ClusterSnapshot now, NodeId node) {
        boolean unregistered =
                now.view().policy().standingOrders().unregistered().contains(node);
        return unregistered
                ? "%s was unregistered by an operator, but its agent is still running. Stop the agent, or register the node again with pgbaton standby register --node-id %s."
                        .formatted(now.name(node), node)
                : "%s is sending heartbeats but is not registered.".formatted(now.name(node));
    }
}
