package io.pgbaton.monitor.live;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.diagnose.StatusReport;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.EventFilter;
import io.pgbaton.service.access.Caller;
import io.pgbaton.service.login.CurrentCaller;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The fleet restricted to the clusters that the current caller is authorized to view.
@ApplicationScoped
public class VisibleFleet {

    private final LiveFleet fleet;
    private final RecentEvents recent;
    private final CurrentCaller callers;

    VisibleFleet(LiveFleet fleet, RecentEvents recent, CurrentCaller callers) {
        this.fleet = fleet;
        this.recent = recent;
        this.callers = callers;
    }

    public Caller caller() {
        return callers.get();
    }

    /// Returns a caching predicate for streams, which test every cluster four times per second outside the request
    /// context.
    public Predicate<ClusterId> visibility() {
        Caller caller = caller();
        if (caller.sees(ClusterId.FLEET)) {
            return _ -> true;
        }
        Map<LabeledCluster, Boolean> known = new ConcurrentHashMap<>();
        return cluster -> known.computeIfAbsent(
                new LabeledCluster(cluster, caller.labels().labelsOf(cluster)),
                now -> caller.with(_ -> now.labels()).sees(now.cluster()));
    }

    /// The cache key. It includes the labels because changing them can change who may view the cluster.
    private record LabeledCluster(ClusterId cluster, Map<String, String> labels) {}

    /// Returns the visible clusters for an [EventFilter], or empty if the caller may view all of them.
    public Optional<Set<ClusterId>> visibleClusters() {
        return caller().sees(ClusterId.FLEET)
                ? Optional.empty()
                : Optional.of(
                        fleet.namesIncludingRemoved().filter(caller()::sees).collect(Collectors.toUnmodifiableSet()));
    }

    public Instant instant() {
        return fleet.instant();
    }

    public List<ClusterId> names() {
        return fleet.names().stream().filter(caller()::sees).toList();
    }

    public Optional<ClusterSnapshot> now(ClusterId cluster) {
        return caller().sees(cluster) ? fleet.now(cluster) : Optional.empty();
    }

    /// Also finds a removed cluster, whose events and history are kept.
    public Optional<ClusterSnapshot> includingRemoved(ClusterId cluster) {
        return caller().sees(cluster) ? fleet.includingRemoved(cluster) : Optional.empty();
    }

    public Optional<ClusterStatus> status(ClusterId cluster) {
        return now(cluster).map(StatusReport::of);
    }

    /// Returns the matching events in memory, newest first.
    public List<ClusterEvent> events(EventFilter filter) {
        if (filter.cluster().isEmpty()) {
            return recent.newest(filter);
        }
        if (filter.includeAudit()) {
            return fleet.events(filter);
        }
        // Audit events can fill a cluster's short event list, so also search the larger fleet-wide buffer.
        return Stream.concat(fleet.events(filter).stream(), recent.newest(filter).stream())
                .distinct()
                .sorted(ClusterEvent.NEWEST_FIRST)
                .limit(filter.limit())
                .toList();
    }
}
