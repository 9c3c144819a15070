package io.pgbaton.cli.request;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Selects a node by ID or name. The default is the node in this host's agent.conf.
public final class NodeSelector {

    @Option(names = "--node-id", paramLabel = "N", description = "Node ID (default: node_id in agent.conf)")
    private @Nullable Integer nodeId;

    @Option(names = "--node-name", paramLabel = "NAME", description = "Node name")
    private @Nullable String nodeName;

    /// Returns the selected node. Contacts the failover service only to resolve a name.
    public NodeId resolve(Session session) {
        if (nodeName == null) {
            return session.nodeOrLocal(nodeId);
        }
        if (nodeId != null) {
            return Session.nodeIdWithoutName(nodeId, nodeName);
        }
        return find(nodeName, session.failover().view(session.requiredCluster()));
    }

    /// Returns the member with this name or ID.
    public static NodeId find(String nameOrId, ClusterView view) {
        return lookUp(nameOrId, view)
                .orElseThrow(() -> CommandFailed.badConfig("cluster " + view.cluster() + " has no node \"" + nameOrId
                        + "\"; known nodes: " + namesOf(view)));
    }

    public static Optional<NodeId> lookUp(String nameOrId, ClusterView view) {
        return view.members().stream()
                .filter(member -> member.profile().name().equals(nameOrId)
                        || member.node().toString().equals(nameOrId))
                .map(ClusterView.Member::node)
                .findFirst();
    }

    private static String namesOf(ClusterView view) {
        List<String> names = view.members().stream()
                .map(member -> member.profile().name() + " (" + member.node() + ")")
                .toList();
        return names.isEmpty() ? "none" : String.join(", ", names);
    }
}
