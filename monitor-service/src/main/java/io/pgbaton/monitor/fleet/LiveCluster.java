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
import java.util.Objects;

/// The mutable holder of one cluster's [ClusterPicture].
///
/// Building a new state for every heartbeat of a large fleet would create hundreds of thousands of objects and
/// lengthen GC pauses. A heartbeat that changes only numeric values therefore updates [BeatFigures] in place, and
/// the state is built on demand.
public final class LiveCluster {

    private final ClusterId cluster;
    private final FindingLimits limits;
    /// The state without the updates held in `counters`.
    private ClusterPicture kept;
    /// One entry for each node that has a heartbeat in `base`.
    private BeatFigures[] figures = {};

    private int told;
    private int states;

    /// Where the current view was read in the views topic.
    private int viewPartition = -1;

    private long viewOffset;
    private boolean viewLost;

    LiveCluster(ClusterId cluster, FindingLimits limits) {
        this.cluster = cluster;
        this.limits = limits;
        this.kept = ClusterPicture.unknown(cluster);
    }

    /// A cheap indicator that a cluster must be evaluated again. It changes with a view, an event, a missed
    /// heartbeat or a node state change, but not with WAL positions or lag.
    ///
    /// @param told the number of views and events applied
    /// @param states a hash of the node states and the view version
    public record Signs(int told, int states) {}

    public ClusterId cluster() {
        return cluster;
    }

    public synchronized Signs signs(Instant asOf) {
        int now = states;
        for (BeatFigures node : figures) {
            now = 31 * now + Boolean.hashCode(node.isFresh(asOf));
        }
        return new Signs(told, now);
    }

    public synchronized ClusterNow at(Instant asOf) {
        return new ClusterNow(picture(), asOf, limits, viewLost);
    }

    synchronized ClusterView view() {
        return kept.view();
    }

    synchronized void fold(Heartbeat heartbeat, Instant heard) {
        for (BeatFigures node : figures) {
            if (node.node().equals(heartbeat.node()) && node.take(heartbeat, heard)) {
                return;
            }
        }
        keep(picture().with(heartbeat, heard));
    }

    synchronized void fold(ClusterView view) {
        keep(picture().with(view));
        told++;
    }

    /// A view restored from the agents may have a lower version than the last one published. It replaces the
    /// current view if that one was lost, or precedes it in the same partition. Across partitions the higher
    /// version wins.
    public synchronized void fold(ClusterView view, int partition, long offset) {
        boolean supersedes = partition == viewPartition
                ? offset > viewOffset
                : view.version() >= kept.view().version();
        if (viewLost || supersedes) {
            keep(picture().replacing(view));
            viewPartition = partition;
            viewOffset = offset;
            viewLost = false;
            told++;
        }
    }

    /// Keeps the last view for its members and labels, until the next one replaces it.
    public synchronized void markViewLost() {
        viewLost = true;
        told++;
    }

    synchronized void fold(NodeDescribed described, Instant heard) {
        int nodes = kept.nodes().ids().size();
        kept = kept.with(described, heard);
        if (kept.nodes().ids().size() != nodes) {
            states = statesIn(kept);
        }
    }

    synchronized void fold(ClusterEvent event) {
        kept = kept.with(event);
        told++;
    }

    private synchronized ClusterPicture picture() {
        List<NodePicture> nodes = new ArrayList<>(kept.nodes().all());
        for (BeatFigures node : figures) {
            int place = kept.nodes().ids().indexOf(node.node());
            nodes.set(place, node.in(nodes.get(place)));
        }
        return new ClusterPicture(
                cluster, kept.view(), new NodePictures(kept.nodes().ids(), nodes), kept.others(), kept.recent());
    }

    private void keep(ClusterPicture whole) {
        List<BeatFigures> heard = new ArrayList<>();
        for (NodePicture node : whole.nodes().all()) {
            if (node.last() != null && node.heard() != null) {
                heard.add(new BeatFigures(node.last(), node.heard()));
            }
        }
        kept = whole;
        figures = heard.toArray(BeatFigures[]::new);
        states = statesIn(whole);
    }

    private static int statesIn(ClusterPicture picture) {
        int states = Long.hashCode(picture.view().version());
        for (NodePicture node : picture.nodes().all()) {
            states = 31 * states + (node.last() == null ? node.node().value() : state(node.last(), picture.view()));
        }
        return states;
    }

    private static int state(Heartbeat said, ClusterView view) {
        Heartbeat.Replication replication = said.server().replication();
        NodeId upstream = replication == null ? null : replication.upstream();
        return Objects.hash(
                said.node(),
                said.server().state(),
                said.server().role(),
                said.releases(view.term()),
                upstream,
                replication == null ? null : replication.receiver());
    }
}
