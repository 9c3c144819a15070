package io.pgbaton.monitor.live;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.diagnose.readiness.FailoverPace;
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
/// event, and within half a second if its [LiveCluster.Signs] changes. The others are refreshed in rotation, within
/// ten seconds for a large fleet. Each summary records the edition in which it last changed, so that clients can
/// fetch only the changes.
@ApplicationScoped
public class FleetSummaries {

    private static final Logger LOG = LoggerFactory.getLogger(FleetSummaries.class);
    private static final int LOOK_MILLIS = 100;
    private static final int LOOKS_AT_ALL = 5;
    private static final int LOOKS_A_ROUND = 20;
    private static final int LEAST_AT_ONCE = 100;

    private final LiveFleet fleet;
    private final FailoverPace pace;
    private final Map<ClusterId, Known> known = new TreeMap<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("summaries").daemon().factory());
    private int looks;
    private int turn;

    /// Starts above any edition of an earlier process, so that a reconnecting client receives every summary.
    private volatile Look whole = new Look(System.currentTimeMillis(), List.of());

    FleetSummaries(LiveFleet fleet, FailoverPace pace) {
        this.fleet = fleet;
        this.pace = pace;
    }

    private record Known(Entry entry, LiveCluster.Signs signs) {}

    /// A summary and its version.
    ///
    /// @param changed the edition in which the summary or a node's state last changed
    public record Entry(ClusterSummary summary, long changed) {}

    /// All summaries of one edition, sorted by name.
    public record Look(long edition, List<Entry> entries) {

        public List<ClusterSummary> changedSince(long seen) {
            return entries.stream()
                    .filter(entry -> entry.changed() > seen)
                    .map(Entry::summary)
                    .toList();
        }
    }

    void begin(@Observes StartupEvent started) {
        Future<?> _ = thread.scheduleWithFixedDelay(this::refresh, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    void end(@Observes ShutdownEvent stopping) {
        thread.shutdownNow();
    }

    /// Returns the current edition, which is at most half a second old.
    public Look whole() {
        return whole;
    }

    /// Returns the visible clusters lazily, sorted by name, so that reading one page does not scan the whole fleet.
    public Stream<ClusterSummary> each(Predicate<ClusterId> visible) {
        return whole.entries().stream().map(Entry::summary).filter(summary -> visible.test(summary.cluster()));
    }

    /// Returns the current edition, restricted to the visible clusters.
    public Look look(Predicate<ClusterId> visible) {
        Look now = whole;
        return new Look(
                now.edition(),
                now.entries().stream()
                        .filter(entry -> visible.test(entry.summary().cluster()))
                        .toList());
    }

    private void refresh() {
        try {
            if (looks++ % LOOKS_AT_ALL == 0) {
                refresh(fleet.clusters(), fleet.instant());
            } else {
                lookAgain(fleet.takeChanged(), fleet.instant());
            }
        } catch (RuntimeException e) {
            LOG.error("Failed to refresh the cluster summaries; will retry", e);
        }
    }

    /// Must be called from a single thread.
    void refresh(List<LiveCluster> all, Instant asOf) {
        int most = Math.max(LEAST_AT_ONCE, all.size() / LOOKS_A_ROUND + 1);
        long next = whole.edition() + 1;
        boolean news = false;
        for (int place = 0; place < all.size(); place++) {
            boolean isDue = Math.floorMod(place - turn, all.size()) < most;
            news |= enter(all.get(place), asOf, isDue, next);
        }
        turn = all.isEmpty() ? 0 : (turn + most) % all.size();
        publish(next, news);
    }

    private void lookAgain(List<LiveCluster> some, Instant asOf) {
        long next = whole.edition() + 1;
        boolean news = false;
        for (LiveCluster live : some) {
            news |= enter(live, asOf, true, next);
        }
        publish(next, news);
    }

    private void publish(long next, boolean news) {
        if (news) {
            whole = new Look(next, known.values().stream().map(Known::entry).toList());
        }
    }

    /// Refreshes one summary and returns whether it changed.
    private boolean enter(LiveCluster live, Instant asOf, boolean isDue, long next) {
        ClusterId cluster = live.cluster();
        // Read the marker before the state, so that a change in between is detected by the next scan.
        LiveCluster.Signs signs = live.signs(asOf);
        Known before = known.get(cluster);
        if (before != null && !isDue && before.signs().equals(signs)) {
            return false;
        }
        ClusterSummary summary = ClusterSummary.of(live.at(asOf), pace);
        if (before != null
                && before.signs().states() == signs.states()
                && before.entry().summary().equals(summary)) {
            known.put(cluster, new Known(before.entry(), signs));
            return false;
        }
        known.put(cluster, new Known(new Entry(summary, next), signs));
        return true;
    }
}
