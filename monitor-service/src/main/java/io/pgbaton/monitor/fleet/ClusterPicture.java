package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.monitor.limit.FindingLimits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The immutable state of one cluster: its view, each node's last reports, and its recent events, newest first.
/// `duplicateAgents` holds the reports of agents that use the ID of a node with another active agent (rule D2).
public record ClusterPicture(
        ClusterId cluster, ClusterView view, NodePictures nodes, NodePictures others, List<ClusterEvent> recent) {

    /// The number of events kept in memory. Older events are in the history database.
    public static final int RECENT_EVENTS = 50;

    public ClusterPicture {
        recent = List.copyOf(recent);
    }

    public static ClusterPicture unknown(ClusterId cluster) {
        return new ClusterPicture(cluster, ClusterView.empty(cluster), NodePictures.NONE, NodePictures.NONE, List.of());
    }

    public ClusterPicture with(Heartbeat heartbeat, Instant heard) {
        return withNode(heartbeat.node(), heartbeat.beat().boot(), node -> node.saying(heartbeat, heard));
    }

    public ClusterPicture with(NodeDescribed described, Instant heard) {
        return withNode(described.node(), described.boot(), node -> node.describedAs(described, heard));
    }

    /// Applies a view unless it is older than the current one. Views are republished periodically, and a compacted
    /// topic may deliver an old one first. Because the view names each node's active agent, earlier reports are
    /// reclassified.
    public ClusterPicture with(ClusterView newer) {
        return newer.version() < view.version() ? this : replacing(newer);
    }

    /// Adopts a view regardless of its version.
    ClusterPicture replacing(ClusterView newer) {
        NodePictures speaking = NodePictures.NONE;
        NodePictures second = NodePictures.NONE;
        for (NodeId node : Stream.concat(nodes.ids().stream(), others.ids().stream())
                .distinct()
                .toList()) {
            NodePicture here = nodes.get(node);
            NodePicture there = others.get(node);
            speaking = speaking.with(here.by(boot -> newer.admits(node, boot), there));
            NodePicture rest = there.by(boot -> !newer.admits(node, boot), here);
            if (!rest.equals(NodePicture.unknown(node))) {
                second = second.with(rest);
            }
        }
        return new ClusterPicture(cluster, newer, speaking, second, recent);
    }

    /// Adds an event, ignoring duplicates.
    public ClusterPicture with(ClusterEvent event) {
        if (recent.stream().anyMatch(known -> known.id().equals(event.id()))) {
            return this;
        }
        List<ClusterEvent> more = new ArrayList<>(recent);
        more.addFirst(event);
        more.sort(ClusterEvent.NEWEST_FIRST);
        return new ClusterPicture(cluster, view, nodes, others, more.subList(0, Math.min(more.size(), RECENT_EVENTS)));
    }

    public ClusterNow at(Instant asOf) {
        return at(asOf, FindingLimits.STANDARD);
    }

    ClusterNow at(Instant asOf, FindingLimits limits) {
        return new ClusterNow(this, asOf, limits, false);
    }

    private ClusterPicture withNode(NodeId node, String boot, UnaryOperator<NodePicture> change) {
        return view.admits(node, boot)
                ? new ClusterPicture(cluster, view, nodes.with(change.apply(nodes.get(node))), others, recent)
                : new ClusterPicture(cluster, view, nodes, others.with(change.apply(others.get(node))), recent);
    }
}
