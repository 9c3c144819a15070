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

/// A summary of every cluster, worked out once for all who ask, on a thread of its own. One that shows a sign
/// of change ([LiveCluster.Signs]) is looked at within half a second, and at once when a view or an event tells of
/// it; the others take turns, a large fleet's in ten seconds. Each knows the edition of the whole in which it
/// last changed, so that a page can ask for what is new since its own.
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

    /// Larger than any that an earlier run of the service gave: for who comes back with one everything is new.
    private volatile Look whole = new Look(System.currentTimeMillis(), List.of());

    FleetSummaries(LiveFleet fleet, FailoverPace pace) {
        this.fleet = fleet;
        this.pace = pace;
    }

    private record Known(Entry entry, LiveCluster.Signs signs) {}

    /// A summary and when it was new.
    ///
    /// @param changed the edition in which it, or the state of one of its nodes, last changed
    public record Entry(ClusterSummary summary, long changed) {}

    /// All summaries at one edition, sorted by name.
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

    /// As of the last half second.
    public Look whole() {
        return whole;
    }

    /// The clusters that are `visible`, sorted by name: who needs the first hundred looks at no more of ten thousand.
    public Stream<ClusterSummary> each(Predicate<ClusterId> visible) {
        return whole.entries().stream().map(Entry::summary).filter(summary -> visible.test(summary.cluster()));
    }

    /// Has the clusters that are `visible`.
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
            LOG.error("summing the fleet up failed and goes on", e);
        }
    }

    /// By one thread only.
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

    /// Whether it looks different.
    private boolean enter(LiveCluster live, Instant asOf, boolean isDue, long next) {
        ClusterId cluster = live.cluster();
        // before the picture: what changes between the two is a sign at the next look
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
