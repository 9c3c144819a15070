package io.pgbaton.monitor.live;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.monitor.diagnose.StatusReport;
import io.pgbaton.monitor.fleet.ClusterNow;
import io.pgbaton.monitor.fleet.EventFilter;
import io.pgbaton.monitor.fleet.FleetPicture;
import io.pgbaton.monitor.fleet.LiveCluster;
import io.pgbaton.monitor.limit.FindingLimits;
import io.pgbaton.service.SteadyClock;
import io.pgbaton.service.access.CommandLabels;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// Combines the fleet state with a clock, and notifies listeners of new events.
@ApplicationScoped
public class LiveFleet implements CommandLabels {

    /// Missing heartbeats indicate a node failure only while these topics are being consumed.
    private static final Set<Topic> ESSENTIAL = EnumSet.of(Topic.VIEWS, Topic.HEARTBEATS);

    private static final Duration CURRENT = Duration.ofSeconds(10);

    private final Clock clock = new SteadyClock();
    private final FleetPicture picture;
    private final BrokerClock brokerClock = new BrokerClock();
    private final List<Consumer<ClusterEvent>> listeners = new CopyOnWriteArrayList<>();

    private final Map<Topic, Instant> readUntil = new ConcurrentHashMap<>();
    private final Set<ClusterId> changed = ConcurrentHashMap.newKeySet();

    LiveFleet(FindingLimits limits) {
        this.picture = new FleetPicture(limits);
    }

    /// Applies a report. Only the heartbeat consumer thread may call this.
    public void fold(Report report, Instant stamped) {
        picture.fold(report, brokerClock.heard(stamped, clock.instant()));
    }

    /// Whether the heartbeat comes from the node's active agent according to the latest view (rule D2).
    public boolean heeds(Heartbeat heartbeat) {
        return picture.heeds(heartbeat);
    }

    /// Applies a view that was read at this position in the views topic.
    public void fold(ClusterView view, int partition, long offset) {
        if (picture.cluster(view.cluster()).isEmpty()) {
            picture.fold(view);
        }
        picture.cluster(view.cluster()).ifPresent(live -> live.fold(view, partition, offset));
        changed.add(view.cluster());
    }

    /// The views topic was deleted or replaced: no view that was read from it is still there.
    public void markViewsLost() {
        for (LiveCluster live : picture.clusters()) {
            live.markViewLost();
            changed.add(live.cluster());
        }
    }

    public void fold(ClusterEvent event) {
        picture.fold(event);
        changed.add(event.cluster());
        listeners.forEach(listener -> listener.accept(event));
    }

    public void onEvent(Consumer<ClusterEvent> listener) {
        listeners.add(listener);
    }

    /// Records that everything in this topic up to `asOf` has been applied.
    public void readUntil(Topic topic, Instant asOf) {
        readUntil.put(topic, asOf);
    }

    /// Whether the state is current. It is stale while Kafka is unavailable or the monitor is lagging.
    public boolean isCurrent() {
        Instant since = clock.instant().minus(CURRENT);
        return ESSENTIAL.stream()
                .allMatch(topic -> readUntil.getOrDefault(topic, Instant.EPOCH).isAfter(since));
    }

    public Instant instant() {
        return clock.instant();
    }

    public List<ClusterId> names() {
        return picture.names();
    }

    /// See [FleetPicture#at].
    public List<ClusterNow> now() {
        return picture.at(clock.instant());
    }

    List<LiveCluster> clusters() {
        return picture.clusters();
    }

    /// Returns the clusters that received a view or event since the last call. Supports a single caller.
    List<LiveCluster> takeChanged() {
        List<ClusterId> taken = List.copyOf(changed);
        // Changes after this point are returned by the next call.
        taken.forEach(changed::remove);
        return taken.stream()
                .flatMap(cluster -> picture.cluster(cluster).stream())
                .toList();
    }

    public Optional<ClusterNow> now(ClusterId cluster) {
        return picture.cluster(cluster).map(live -> live.at(clock.instant()));
    }

    /// Returns no labels until the views topic has been read to its end, because earlier views may be outdated.
    @Override
    public Map<String, String> labelsOf(ClusterId cluster) {
        return readUntil.containsKey(Topic.VIEWS)
                ? picture.viewOf(cluster).map(CommandLabels::in).orElse(Map.of())
                : Map.of();
    }

    public Optional<ClusterStatus> status(ClusterId cluster) {
        return now(cluster).map(StatusReport::of);
    }

    /// Returns the matching events in memory, newest first.
    public List<ClusterEvent> events(EventFilter filter) {
        List<ClusterNow> looked =
                filter.cluster().map(cluster -> now(cluster).stream().toList()).orElseGet(this::now);
        return looked.stream()
                .flatMap(now -> now.picture().recent().stream())
                .filter(filter::matches)
                .sorted(ClusterEvent.NEWEST_FIRST)
                .limit(filter.limit())
                .toList();
    }
}
