package io.pgbaton.contracts.fleet;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The replication tree: the primary first, and each node below its upstream. Witnesses and nodes that report no
/// upstream are placed below the primary. Nodes that stream from each other in a cycle are additional roots, as are
/// top-level nodes while there is no primary.
public record Topology(ClusterId cluster, List<Branch> roots) {

    /// A node and its downstream standbys.
    public record Branch(NodeStatus node, List<Branch> standbys) {}

    public static Topology of(ClusterStatus status) {
        Set<NodeId> placed = new HashSet<>();
        List<Branch> primary = status.nodes().stream()
                .filter(node -> node.node().equals(status.primary()))
                .map(node -> subtree(status, node, placed))
                .toList();
        List<Branch> others = status.nodes().stream()
                .filter(node -> !placed.contains(node.node()))
                .map(node -> subtree(status, node, placed))
                .toList();
        return new Topology(
                status.cluster(),
                Stream.concat(primary.stream(), others.stream()).toList());
    }

    private static Branch subtree(ClusterStatus status, NodeStatus node, Set<NodeId> placed) {
        placed.add(node.node());
        List<Branch> standbys = status.nodes().stream()
                .filter(other ->
                        parent(status, other).filter(node.node()::equals).isPresent())
                .filter(other -> !placed.contains(other.node()))
                .map(other -> subtree(status, other, placed))
                .toList();
        return new Branch(node, standbys);
    }

    private static Optional<NodeId> parent(ClusterStatus status, NodeStatus node) {
        if (node.node().equals(status.primary())) {
            return Optional.empty();
        }
        return upstream(node)
                .filter(upstream -> !upstream.equals(node.node()))
                .or(() -> Optional.ofNullable(status.primary()));
    }

    /// Returns the upstream that a node reports.
    public static Optional<NodeId> upstream(NodeStatus node) {
        return Optional.ofNullable(node.reported().position()).map(NodeStatus.Position::upstream);
    }
}
