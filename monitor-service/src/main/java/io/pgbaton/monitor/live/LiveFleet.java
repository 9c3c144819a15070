package io.pgbaton.monitor.live;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.monitor.diagnose.StatusReport;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.ControlPlaneState;
import io.pgbaton.monitor.fleet.EventFilter;
import io.pgbaton.monitor.fleet.FindingThresholds;
import io.pgbaton.monitor.fleet.FleetPicture;
import io.pgbaton.monitor.fleet.LiveCluster;
import io.pgbaton.service.SteadyClock;
import io.pgbaton.service.access.CommandLabels;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Combines the fleet state with a clock, and notifies listeners of new events.
@ApplicationScoped
public class LiveFleet implements CommandLabels {

    /// Missing heartbeats indicate a node failure only while these topics are being consumed.
    private static final Set<Topic> ESSENTIAL = EnumSet.of(Topic.VIEWS, Topic.HEARTBEATS);

    private final Clock clock = new SteadyClock();
    private final FleetPicture state;
    private final BrokerClock brokerClock = new BrokerClock();
    private final List<Consumer<ClusterEvent>> listeners = new CopyOnWriteArrayList<>();

    private final Map<Topic, Instant> readUntil = new ConcurrentHashMap<>();
    private final Set<ClusterId> changed = ConcurrentHashMap.newKeySet();

    private volatile boolean withoutFailoverService;

    LiveFleet(FindingThresholds limits) {
        this.state = new FleetPicture(
                limits,
                () -> new ControlPlaneState(
                        readUntil.getOrDefault(Topic.HEARTBEATS, Instant.MAX), withoutFailoverService));
    }

    /// Applies a report. Only the heartbeat consumer thread may call this.
    public void apply(Report report, Instant brokerTime) {
        state.apply(report, brokerClock.toLocalTime(brokerTime, clock.instant()));
    }

    /// Whether the heartbeat comes from the node's active agent according to the latest view (rule D2).
    public boolean isFromActiveAgent(Heartbeat heartbeat) {
        return state.isFromActiveAgent(heartbeat);
    }

    /// Applies a view that was read at this position in the views topic.
    public void apply(ClusterView view, int partition, long offset) {
        if (state.cluster(view.cluster()).isEmpty()) {
            state.apply(view);
        }
        state.cluster(view.cluster()).ifPresent(live -> live.apply(view, partition, offset));
        changed.add(view.cluster());
    }

    /// The views topic was deleted or replaced: no view that was read from it is still there.
    public void markViewsLost() {
        for (LiveCluster live : state.clusters()) {
            live.markViewLost();
            changed.add(live.cluster());
        }
    }

    public void apply(ClusterEvent event) {
        restore(event);
        listeners.forEach(listener -> listener.accept(event));
    }

    /// Applies an event from the history, without notifying the listeners.
    public void restore(ClusterEvent event) {
        state.apply(event);
        changed.add(event.cluster());
    }

    public void onEvent(Consumer<ClusterEvent> listener) {
        listeners.add(listener);
    }

    /// Records that everything in this topic up to `asOf` has been applied.
    public void readUntil(Topic topic, Instant asOf) {
        readUntil.put(topic, asOf);
    }

    public void withoutFailoverService(boolean absent) {
        if (absent != withoutFailoverService) {
            withoutFailoverService = absent;
            state.clusters().forEach(live -> changed.add(live.cluster()));
        }
    }

    /// Whether the state is current. It is stale while Kafka is unavailable or the monitor is lagging.
    public boolean isCurrent() {
        Instant since = clock.instant().minus(ClusterSnapshot.STALE_AFTER);
        return ESSENTIAL.stream()
                .allMatch(topic -> readUntil.getOrDefault(topic, Instant.EPOCH).isAfter(since));
    }

    public Instant instant() {
        return clock.instant();
    }

    public List<ClusterId> names() {
        return state.names(clock.instant());
    }

    Stream<ClusterId> namesIncludingRemoved() {
        return state.clusters().stream().map(LiveCluster::cluster);
    }

    /// See [FleetPicture#at].
    public List<ClusterSnapshot> now() {
        return state.at(clock.instant());
    }

    /// See [FleetPicture#includingRemovedAt].
    public List<ClusterSnapshot> includingRemoved() {
        return state.includingRemovedAt(clock.instant());
    }

    List<LiveCluster> clusters() {
        return state.clusters();
    }

    /// Returns the clusters that received a view or event since the last call. Supports a single caller.
    List<LiveCluster> takeChanged() {
        List<ClusterId> taken = List.copyOf(changed);
        // Changes after this point are returned by the next call.
        taken.forEach(changed::remove);
        return taken.stream()
                .flatMap(cluster -> state.cluster(cluster).stream())
                .toList();
    }

    /// Returns empty for an unknown or removed cluster.
    public Optional<ClusterSnapshot> now(ClusterId cluster) {
        Instant asOf = clock.instant();
        return state.cluster(cluster).filter(live -> !live.isRemoved(asOf)).map(live -> live.at(asOf));
    }

    public Optional<ClusterSnapshot> includingRemoved(ClusterId cluster) {
        return state.cluster(cluster).map(live -> live.at(clock.instant()));
    }

    /// Returns no labels until the views topic has been read to its end, because earlier views may be outdated.
    @Override
    public Map<String, String> labelsOf(ClusterId cluster) {
        return readUntil.containsKey(Topic.VIEWS)
                ? state.viewOf(cluster).map(CommandLabels::in).orElse(Map.of())
                : Map.of();
    }

    public Optional<ClusterStatus> status(ClusterId cluster) {
        return now(cluster).map(StatusReport::of);
    }

    /// Returns the matching events in memory, newest first.
    public List<ClusterEvent> events(EventFilter filter) {
        List<ClusterSnapshot> snapshots = filter.cluster()
                .map(cluster -> includingRemoved(cluster).stream().toList())
                .orElseGet(this::includingRemoved);
        return snapshots.stream()
                .flatMap(now -> now.state().recent().stream())
                .filter(filter::matches)
                .sorted(ClusterEvent.NEWEST_FIRST)
                .limit(filter.limit())
                .toList();
    }
}
