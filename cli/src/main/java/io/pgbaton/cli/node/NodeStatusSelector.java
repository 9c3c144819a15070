package io.pgbaton.cli.node;

import io.pgbaton.cli.client.AgentClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.NodeId;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Selects a node from a cluster's status by name or ID. The default is the node on this host.
final class NodeStatusSelector {

    @Option(names = "--node-id", paramLabel = "N", description = "Node ID (default: node_id in agent.conf)")
    private @Nullable Integer nodeId;

    @Option(names = "--node-name", paramLabel = "NAME", description = "Node name")
    private @Nullable String nodeName;

    boolean selectsLocalNode(Session session) {
        return nodeName == null
                && session.localNode()
                        .filter(local -> nodeId == null || nodeId == local.value())
                        .isPresent();
    }

    NodeStatus select(ClusterStatus cluster, Session session) {
        if (nodeId != null) {
            Session.nodeIdWithoutName(nodeId, nodeName);
        } else if (nodeName != null) {
            return find(cluster, node -> node.profile().name().equals(nodeName), "node \"" + nodeName + "\"");
        }
        NodeId id = session.nodeOrLocal(nodeId);
        return find(cluster, node -> node.node().equals(id), "node " + id);
    }

    /// Returns the agent's report, or empty if the agent is unreachable. That is not an error, because the monitor
    /// service's status is usable without it.
    static Optional<AgentClient.Node> queryAgent(AgentClient agent, Session session) {
        try {
            return Optional.of(agent.node());
        } catch (CommandFailed e) {
            session.detail(e.line());
            return Optional.empty();
        }
    }

    private static NodeStatus find(ClusterStatus cluster, Predicate<NodeStatus> matches, String label) {
        return cluster.nodes().stream()
                .filter(matches)
                .findFirst()
                .orElseThrow(() -> CommandFailed.badConfig("cluster " + cluster.cluster() + " has no " + label
                        + ": run pgbaton cluster show " + cluster.cluster() + " to list its nodes"));
    }
}
