package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/// The mutable holder of one cluster's [MonitoredCluster].
///
/// Building a new state for every heartbeat of a large fleet would create hundreds of thousands of objects and
/// lengthen GC pauses. A heartbeat that changes only numeric values therefore updates [HeartbeatCounters] in place, and
/// the state is built on demand.
public final class LiveCluster {

    private final ClusterId cluster;
    private final FindingThresholds limits;
    private final Supplier<ControlPlaneState> control;
    /// The state without the updates held in `counters`.
    private MonitoredCluster base;
    /// One entry for each node that has a heartbeat in `base`.
    private HeartbeatCounters[] counters = {};

    private int updateCount;
    private int stateHash;

    /// Where the current view was read in the views topic.
    private int viewPartition = -1;

    private long viewOffset;
    private boolean viewLost;

    LiveCluster(ClusterId cluster, FindingThresholds limits, Supplier<ControlPlaneState> control) {
        this.control = control;
        this.cluster = cluster;
        this.limits = limits;
        this.base = MonitoredCluster.unknown(cluster);
    }

    /// A cheap indicator that a cluster must be evaluated again. It changes with a view, an event, a missed
    /// heartbeat or a node state change, but not with WAL positions or lag.
    ///
    /// @param updateCount the number of views and events applied
    /// @param states a hash of the node states and the view version
    public record ChangeMarker(int updateCount, int states) {}

    public ClusterId cluster() {
        return cluster;
    }

    public synchronized ChangeMarker changeMarker(Instant asOf) {
        int now = stateHash;
        for (HeartbeatCounters node : counters) {
            now = 31 * now + Boolean.hashCode(node.isFresh(asOf));
        }
        return new ChangeMarker(updateCount, now);
    }

    /// Whether an operator removed the cluster and none of its agents is sending heartbeats. It is then not
    /// listed.
    public synchronized boolean isRemoved(Instant asOf) {
        return base.view().wasRemoved() && Arrays.stream(counters).noneMatch(node -> node.isFresh(asOf));
    }

    public synchronized ClusterSnapshot at(Instant asOf) {
        return new ClusterSnapshot(state(), asOf, limits, viewLost, control.get());
    }

    synchronized ClusterView view() {
        return base.view();
    }

    synchronized void apply(Heartbeat heartbeat, Instant receivedAt) {
        for (HeartbeatCounters node : counters) {
            if (node.node().equals(heartbeat.node()) && node.tryUpdate(heartbeat, receivedAt)) {
                return;
            }
        }
        replaceState(state().with(heartbeat, receivedAt));
    }

    synchronized void apply(ClusterView view) {
        replaceState(state().with(view));
        updateCount++;
    }

    /// A view restored from the agents may have a lower version than the last one published. It replaces the
    /// current view if that one was lost, or precedes it in the same partition. Across partitions the higher
    /// version wins.
    public synchronized void apply(ClusterView view, int partition, long offset) {
        boolean supersedes = partition == viewPartition
                ? offset > viewOffset
                : view.version() >= base.view().version();
        if (viewLost || supersedes) {
            replaceState(state().replacing(view));
            viewPartition = partition;
            viewOffset = offset;
            viewLost = false;
            updateCount++;
        }
    }

    /// Keeps the last view for its members and labels, until the next one replaces it.
    public synchronized void markViewLost() {
        viewLost = true;
        updateCount++;
    }

    synchronized void apply(NodeDescribed described, Instant receivedAt) {
        int nodes = base.nodes().ids().size();
        base = base.with(described, receivedAt);
        if (base.nodes().ids().size() != nodes) {
            stateHash = stateHashOf(base);
        }
    }

    synchronized void apply(ClusterEvent event) {
        base = base.with(event);
        updateCount++;
    }

    private synchronized MonitoredCluster state() {
        List<MonitoredNode> nodes = new ArrayList<>(base.nodes().all());
        for (HeartbeatCounters node : counters) {
            int index = base.nodes().ids().indexOf(node.node());
            nodes.set(index, node.applyTo(nodes.get(index)));
        }
        return new MonitoredCluster(
                cluster,
                base.view(),
                new MonitoredNodes(base.nodes().ids(), nodes),
                base.duplicateAgents(),
                base.recent());
    }

    private void replaceState(MonitoredCluster next) {
        List<HeartbeatCounters> updated = new ArrayList<>();
        for (MonitoredNode node : next.nodes().all()) {
            if (node.last() != null && node.heard() != null) {
                updated.add(new HeartbeatCounters(node.last(), node.heard()));
            }
        }
        base = next;
        counters = updated.toArray(HeartbeatCounters[]::new);
        stateHash = stateHashOf(next);
    }

    private static int stateHashOf(MonitoredCluster state) {
        int stateHash = Long.hashCode(state.view().version());
        for (MonitoredNode node : state.nodes().all()) {
            stateHash = 31 * stateHash
                    + (node.last() == null ? node.node().value() : heartbeatHash(node.last(), state.view()));
        }
        return stateHash;
    }

    private static int heartbeatHash(Heartbeat heartbeat, ClusterView view) {
        Heartbeat.Replication replication = heartbeat.server().replication();
        NodeId upstream = replication == null ? null : replication.upstream();
        return Objects.hash(
                heartbeat.node(),
                heartbeat.server().state(),
                heartbeat.server().role(),
                heartbeat.releases(view.term()),
                upstream,
                replication == null ? null : replication.receiver());
    }
}
