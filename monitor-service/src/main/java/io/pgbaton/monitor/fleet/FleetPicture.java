package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.ViewOffer;
import java.time.Instant;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The state of every cluster, by name. Readers always see a consistent state of each cluster.
public final class FleetPicture {

    private final ConcurrentMap<ClusterId, LiveCluster> clusters = new ConcurrentHashMap<>();
    /// A sorted index, kept separately because applying a heartbeat needs only the hash map.
    private final ConcurrentMap<ClusterId, LiveCluster> byName = new ConcurrentSkipListMap<>();
    private final FindingThresholds limits;
    private final Supplier<ControlPlaneState> control;

    public FleetPicture(FindingThresholds limits) {
        this(limits, () -> ControlPlaneState.WORKING);
    }

    public FleetPicture(FindingThresholds limits, Supplier<ControlPlaneState> control) {
        this.control = control;
        this.limits = limits;
    }

    /// Applies a report. `receivedAt` is its time by the monitor's clock.
    public void apply(Report report, Instant receivedAt) {
        switch (report) {
            case Heartbeat heartbeat -> change(report.cluster(), live -> live.apply(heartbeat, receivedAt));
            case NodeDescribed described -> change(report.cluster(), live -> live.apply(described, receivedAt));
            case FreezeAnswer _, Marker _, ViewOffer _ -> {
                // These records pass between agents and the failover service and carry no node state.
            }
        }
    }

    public void apply(ClusterView view) {
        change(view.cluster(), live -> live.apply(view));
    }

    /// Applies an event. A fleet-wide event does not create a cluster.
    public void apply(ClusterEvent event) {
        if (!event.cluster().equals(ClusterId.FLEET)) {
            change(event.cluster(), live -> live.apply(event));
        }
    }

    /// Returns the sorted names, without those of removed clusters.
    public List<ClusterId> names(Instant asOf) {
        return listed(asOf).stream().map(LiveCluster::cluster).toList();
    }

    private List<LiveCluster> listed(Instant asOf) {
        return byName.values().stream().filter(live -> !live.isRemoved(asOf)).toList();
    }

    /// Returns the clusters sorted by name, including removed ones.
    public List<LiveCluster> clusters() {
        return List.copyOf(byName.values());
    }

    public Optional<LiveCluster> cluster(ClusterId cluster) {
        return Optional.ofNullable(clusters.get(cluster));
    }

    /// Whether the heartbeat comes from the node's active agent according to the latest view (rule D2).
    public boolean isFromActiveAgent(Heartbeat heartbeat) {
        LiveCluster live = clusters.get(heartbeat.cluster());
        return live == null
                || live.view().admits(heartbeat.node(), heartbeat.beat().boot());
    }

    public Optional<ClusterView> viewOf(ClusterId cluster) {
        return cluster(cluster).map(LiveCluster::view);
    }

    /// Returns a lazy list sorted by name. Each access builds a new snapshot, so iterating over a large fleet holds
    /// only one at a time. Removed clusters are omitted.
    public List<ClusterSnapshot> at(Instant asOf) {
        return snapshots(listed(asOf), asOf);
    }

    /// Like [#at], for callers that clean up after removed clusters or read their events.
    public List<ClusterSnapshot> includingRemovedAt(Instant asOf) {
        return snapshots(clusters(), asOf);
    }

    private static List<ClusterSnapshot> snapshots(List<LiveCluster> all, Instant asOf) {
        return new AbstractList<>() {
            @Override
            public ClusterSnapshot get(int index) {
                return all.get(index).at(asOf);
            }

            @Override
            public int size() {
                return all.size();
            }
        };
    }

    /// Publishes a new cluster only after its first record has been applied.
    private void change(ClusterId cluster, Consumer<LiveCluster> apply) {
        LiveCluster known = clusters.get(cluster);
        if (known != null) {
            apply.accept(known);
            return;
        }
        clusters.compute(cluster, (name, existing) -> {
            LiveCluster live = existing == null ? new LiveCluster(name, limits, control) : existing;
            apply.accept(live);
            byName.put(name, live);
            return live;
        });
    }
}
