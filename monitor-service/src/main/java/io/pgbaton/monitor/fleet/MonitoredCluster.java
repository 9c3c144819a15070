package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.Obstacle;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The immutable state of one cluster: its view, each node's last reports, and its recent events, newest first.
/// `duplicateAgents` holds the reports of agents that use the ID of a node with another active agent (rule D2).
public record MonitoredCluster(
        ClusterId cluster,
        ClusterView view,
        MonitoredNodes nodes,
        MonitoredNodes duplicateAgents,
        List<ClusterEvent> recent) {

    /// The number of events kept in memory. Older events are in the history database.
    public static final int RECENT_EVENTS = 50;

    private static final Set<String> SYNCHRONOUS_EVENTS =
            Set.of(EventKind.SYNCHRONOUS_DEGRADED.wireName(), EventKind.SYNCHRONOUS_CHANGED.wireName());

    public MonitoredCluster {
        recent = List.copyOf(recent);
    }

    public static MonitoredCluster unknown(ClusterId cluster) {
        return new MonitoredCluster(
                cluster, ClusterView.empty(cluster), MonitoredNodes.NONE, MonitoredNodes.NONE, List.of());
    }

    public MonitoredCluster with(Heartbeat heartbeat, Instant receivedAt) {
        return withNode(heartbeat.node(), heartbeat.beat().boot(), node -> node.withHeartbeat(heartbeat, receivedAt));
    }

    public MonitoredCluster with(NodeDescribed described, Instant receivedAt) {
        return withNode(described.node(), described.boot(), node -> node.withDescription(described, receivedAt));
    }

    /// Applies a view unless it is older than the current one. Views are republished periodically, and a compacted
    /// topic may deliver an old one first. Because the view names each node's active agent, earlier reports are
    /// reclassified.
    public MonitoredCluster with(ClusterView newer) {
        return newer.version() < view.version() ? this : replacing(newer);
    }

    /// Adopts a view regardless of its version.
    MonitoredCluster replacing(ClusterView newer) {
        MonitoredNodes active = MonitoredNodes.NONE;
        MonitoredNodes duplicates = MonitoredNodes.NONE;
        for (NodeId node : Stream.concat(nodes.ids().stream(), duplicateAgents.ids().stream())
                .distinct()
                .toList()) {
            MonitoredNode current = nodes.get(node);
            MonitoredNode other = duplicateAgents.get(node);
            active = active.with(current.filterByBoot(boot -> newer.admits(node, boot), other));
            MonitoredNode rest = other.filterByBoot(boot -> !newer.admits(node, boot), current);
            if (!rest.equals(MonitoredNode.unknown(node))) {
                duplicates = duplicates.with(rest);
            }
        }
        return new MonitoredCluster(cluster, newer, active, duplicates, recent);
    }

    /// Adds an event, ignoring duplicates.
    public MonitoredCluster with(ClusterEvent event) {
        if (recent.stream().anyMatch(known -> known.id().equals(event.id()))) {
            return this;
        }
        List<ClusterEvent> more = new ArrayList<>(recent);
        more.addFirst(event);
        more.sort(ClusterEvent.NEWEST_FIRST);
        ClusterEvent synchronous = lastSynchronousEvent(more).orElse(null);
        ClusterEvent obstacle =
                more.stream().filter(Obstacle::isChangedBy).findFirst().orElse(null);
        for (int index = more.size() - 1; more.size() > RECENT_EVENTS; index--) {
            if (!more.get(index).equals(synchronous) && !more.get(index).equals(obstacle)) {
                more.remove(index);
            }
        }
        return new MonitoredCluster(cluster, view, nodes, duplicateAgents, more);
    }

    /// Whether the status of a cluster can depend on this event.
    public static boolean affectsStatus(ClusterEvent event) {
        return Obstacle.isChangedBy(event)
                || SYNCHRONOUS_EVENTS.contains(event.subject().kind());
    }

    /// Returns the newest event about the synchronous set. It is kept however many other events follow,
    /// because the view alone does not distinguish an empty synchronous set from disabled synchronous
    /// replication.
    public Optional<ClusterEvent> lastSynchronousEvent() {
        return lastSynchronousEvent(recent);
    }

    private static Optional<ClusterEvent> lastSynchronousEvent(List<ClusterEvent> events) {
        return events.stream()
                .filter(event -> SYNCHRONOUS_EVENTS.contains(event.subject().kind()))
                .findFirst();
    }

    public ClusterSnapshot at(Instant asOf) {
        return at(asOf, FindingThresholds.DEFAULTS);
    }

    ClusterSnapshot at(Instant asOf, FindingThresholds limits) {
        return new ClusterSnapshot(this, asOf, limits, false, new ControlPlaneState(asOf, false));
    }

    private MonitoredCluster withNode(NodeId node, String boot, UnaryOperator<MonitoredNode> change) {
        return view.admits(node, boot)
                ? new MonitoredCluster(
                        cluster, view, nodes.with(change.apply(nodes.get(node))), duplicateAgents, recent)
                : new MonitoredCluster(
                        cluster, view, nodes, duplicateAgents.with(change.apply(duplicateAgents.get(node))), recent);
    }
}
