package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.monitor.limit.FindingLimits;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.UnaryOperator;

/// Every cluster's picture, by name. Readers see each cluster whole: a fold replaces its picture at once.
public final class FleetPicture {

    private final ConcurrentMap<ClusterId, ClusterPicture> clusters = new ConcurrentHashMap<>();
    /// In their order, which a heartbeat does not need.
    private final NavigableSet<ClusterId> names = new ConcurrentSkipListSet<>();
    private final FindingLimits limits;

    public FleetPicture(FindingLimits limits) {
        this.limits = limits;
    }

    /// `heard` is when the report was said, by the reader's own clock.
    public void fold(Report report, Instant heard) {
        switch (report) {
            case Heartbeat heartbeat -> change(report.cluster(), picture -> picture.with(heartbeat, heard));
            case NodeDescribed described -> change(report.cluster(), picture -> picture.with(described, heard));
            case FreezeAnswer _, Marker _ -> {
                // between agents and the failover service: says nothing about how a node is
            }
        }
    }

    public void fold(ClusterView view) {
        change(view.cluster(), picture -> picture.with(view));
    }

    /// What is about the whole fleet makes no cluster.
    public void fold(ClusterEvent event) {
        if (!event.cluster().equals(ClusterId.FLEET)) {
            change(event.cluster(), picture -> picture.with(event));
        }
    }

    public List<ClusterId> names() {
        return List.copyOf(names);
    }

    /// Whether it is said by the agent that speaks for its node (rule D2), as far as the view is known.
    public boolean heeds(Heartbeat heartbeat) {
        ClusterPicture picture = clusters.get(heartbeat.cluster());
        return picture == null
                || picture.view().admits(heartbeat.node(), heartbeat.beat().boot());
    }

    public Optional<ClusterView> viewOf(ClusterId cluster) {
        return Optional.ofNullable(clusters.get(cluster)).map(ClusterPicture::view);
    }

    public Optional<ClusterNow> at(ClusterId cluster, Instant asOf) {
        return Optional.ofNullable(clusters.get(cluster)).map(picture -> picture.at(asOf, limits));
    }

    public List<ClusterNow> at(Instant asOf) {
        return names.stream()
                .map(name -> clusters.getOrDefault(name, ClusterPicture.unknown(name))
                        .at(asOf, limits))
                .toList();
    }

    private void change(ClusterId cluster, UnaryOperator<ClusterPicture> fold) {
        clusters.compute(cluster, (name, known) -> {
            if (known == null) {
                names.add(name);
            }
            return fold.apply(known == null ? ClusterPicture.unknown(name) : known);
        });
    }
}
