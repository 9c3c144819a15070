package io.pgbaton.monitor.live;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.fleet.LiveCluster;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maintains a summary of every cluster on a dedicated thread. A cluster is refreshed immediately after a view or
/// event, and within half a second if its [LiveCluster.ChangeMarker] changes. The others are refreshed in rotation,
/// within
/// ten seconds for a large fleet. Each summary records the edition in which it last changed, so that clients can
/// fetch only the changes.
@ApplicationScoped
public class FleetSummaries {

    private static final Logger LOG = LoggerFactory.getLogger(FleetSummaries.class);
    private static final int TICK_MILLIS = 100;
    private static final int TICKS_PER_SCAN = 5;
    private static final int SCANS_PER_ROUND = 20;
    private static final int MIN_BATCH_SIZE = 100;

    private final LiveFleet fleet;
    private final FailoverParameters settings;
    private final Map<ClusterId, Known> known = new TreeMap<>();
    private final Map<ClusterId, Removal> removals = new TreeMap<>();
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("summaries").daemon().factory());
    private int ticks;
    private int nextIndex;

    /// Starts above any edition of an earlier process, so that a reconnecting client receives every summary.
    private volatile Edition current = new Edition(System.currentTimeMillis(), List.of(), List.of());

    FleetSummaries(LiveFleet fleet, FailoverParameters settings) {
        this.fleet = fleet;
        this.settings = settings;
    }

    private record Known(Entry entry, LiveCluster.ChangeMarker marker) {}

    /// A summary and its version.
    ///
    /// @param changed the edition in which the summary or a node's state last changed
    public record Entry(ClusterSummary summary, long changed) {}

    /// A removed cluster and the first edition that does not list it.
    public record Removal(ClusterId cluster, long edition) {}

    /// All summaries of one edition, and the clusters that earlier editions listed, sorted by name.
    public record Edition(long edition, List<Entry> entries, List<Removal> removals) {

        public List<ClusterId> removedSince(long seen) {
            return removals.stream()
                    .filter(removal -> removal.edition() > seen)
                    .map(Removal::cluster)
                    .toList();
        }

        public List<ClusterSummary> changedSince(long seen) {
            return entries.stream()
                    .filter(entry -> entry.changed() > seen)
                    .map(Entry::summary)
                    .toList();
        }
    }

    void start(@Observes StartupEvent started) {
        Future<?> _ = scheduler.scheduleWithFixedDelay(this::refresh, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    void stop(@Observes ShutdownEvent stopping) {
        scheduler.shutdownNow();
    }

    /// Returns the current edition, which is at most half a second old.
    public Edition current() {
        return current;
    }

    /// Returns the visible clusters lazily, sorted by name, so that reading one page does not scan the whole fleet.
    public Stream<ClusterSummary> each(Predicate<ClusterId> visible) {
        return current.entries().stream().map(Entry::summary).filter(summary -> visible.test(summary.cluster()));
    }

    /// Returns the current edition, restricted to the visible clusters.
    public Edition visibleTo(Predicate<ClusterId> visible) {
        Edition now = current;
        return new Edition(
                now.edition(),
                now.entries().stream()
                        .filter(entry -> visible.test(entry.summary().cluster()))
                        .toList(),
                now.removals().stream()
                        .filter(removal -> visible.test(removal.cluster()))
                        .toList());
    }

    private void refresh() {
        try {
            if (ticks++ % TICKS_PER_SCAN == 0) {
                refresh(fleet.clusters(), fleet.instant());
            } else {
                refreshChanged(fleet.takeChanged(), fleet.instant());
            }
        } catch (RuntimeException e) {
            LOG.error("Failed to refresh the cluster summaries; will retry", e);
        }
    }

    /// Must be called from a single thread.
    void refresh(List<LiveCluster> all, Instant asOf) {
        int batchSize = Math.max(MIN_BATCH_SIZE, all.size() / SCANS_PER_ROUND + 1);
        long next = current.edition() + 1;
        boolean anyChanged = false;
        for (int index = 0; index < all.size(); index++) {
            boolean isDue = Math.floorMod(index - nextIndex, all.size()) < batchSize;
            anyChanged |= update(all.get(index), asOf, isDue, next);
        }
        nextIndex = all.isEmpty() ? 0 : (nextIndex + batchSize) % all.size();
        publish(next, anyChanged);
    }

    private void refreshChanged(List<LiveCluster> some, Instant asOf) {
        long next = current.edition() + 1;
        boolean anyChanged = false;
        for (LiveCluster live : some) {
            anyChanged |= update(live, asOf, true, next);
        }
        publish(next, anyChanged);
    }

    private void publish(long next, boolean anyChanged) {
        if (anyChanged) {
            current = new Edition(
                    next, known.values().stream().map(Known::entry).toList(), List.copyOf(removals.values()));
        }
    }

    /// Refreshes one summary and returns whether it changed.
    private boolean update(LiveCluster live, Instant asOf, boolean isDue, long next) {
        ClusterId cluster = live.cluster();
        if (live.isRemoved(asOf)) {
            return remove(cluster, next);
        }
        // Read the marker before the state, so that a change in between is detected by the next scan.
        LiveCluster.ChangeMarker marker = live.changeMarker(asOf);
        Known before = known.get(cluster);
        if (before != null && !isDue && before.marker().equals(marker)) {
            return false;
        }
        ClusterSummary summary = ClusterSummary.of(live.at(asOf), settings);
        if (before != null
                && before.marker().states() == marker.states()
                && before.entry().summary().equals(summary)) {
            known.put(cluster, new Known(before.entry(), marker));
            return false;
        }
        known.put(cluster, new Known(new Entry(summary, next), marker));
        removals.remove(cluster);
        return true;
    }

    private boolean remove(ClusterId cluster, long next) {
        boolean wasListed = known.remove(cluster) != null;
        if (wasListed) {
            removals.put(cluster, new Removal(cluster, next));
        }
        return wasListed;
    }
}
