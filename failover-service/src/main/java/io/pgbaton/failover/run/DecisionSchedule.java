package io.pgbaton.failover.run;

import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The clusters that need a decision, so that a turn visits no others. Clusters with new input come before
/// those whose timer has expired.
final class DecisionSchedule {

    /// Up to this many simultaneous failovers are checked at full frequency.
    private static final int BUSY_ABOVE = 50;

    /// About ten times the cost of a decision, so that periodic checks take a tenth of the time.
    private static final Duration DELAY_PER_FAILOVER = Duration.ofNanos(500_000);

    /// Lets the last elections finish before the deferred work starts.
    private static final Duration STAYS_BUSY = Duration.ofSeconds(3);

    private static final Duration MAX_CONGESTION = Duration.ofSeconds(2);

    private final Set<ClusterRun> electing = new HashSet<>();
    private final Set<ClusterRun> changed = new LinkedHashSet<>();
    private final NavigableSet<Entry> timers =
            new TreeSet<>(Comparator.comparing(Entry::at).thenComparingLong(Entry::number));
    private final Map<ClusterRun, Entry> timerOf = new HashMap<>();
    private long count;
    private @Nullable MonotonicTime busyUntil;

    private record Entry(MonotonicTime at, long number, ClusterRun cluster) {}

    void changed(ClusterRun cluster) {
        changed.add(cluster);
    }

    /// Records whether the cluster is waiting for a new primary to be chosen.
    void setElecting(ClusterRun cluster, boolean isElecting) {
        if (isElecting) {
            electing.add(cluster);
        } else {
            electing.remove(cluster);
        }
    }

    boolean isBusy() {
        return electing.size() > BUSY_ABOVE || (busyUntil != null && !electing.isEmpty());
    }

    /// The delay to add to periodic checks and timeouts. Without it, thousands of waiting elections would use the
    /// time that is needed to read their responses.
    Duration congestion() {
        return isBusy()
                ? DecisionTriggers.shorter(DELAY_PER_FAILOVER.multipliedBy(electing.size()), MAX_CONGESTION)
                : Duration.ZERO;
    }

    /// Replaces the cluster's timer.
    void at(MonotonicTime time, ClusterRun cluster) {
        Entry timer = new Entry(time, ++count, cluster);
        Entry previous = timerOf.put(cluster, timer);
        if (previous != null) {
            timers.remove(previous);
        }
        timers.add(timer);
    }

    /// Removes and returns up to `limit` changed clusters, followed by up to `limit` whose timer has expired.
    /// Each kind has its own limit, so that neither can starve the other.
    Set<ClusterRun> takeDue(MonotonicTime now, int limit) {
        if (electing.size() > BUSY_ABOVE) {
            busyUntil = now.plus(STAYS_BUSY);
        } else if (busyUntil != null && busyUntil.compareTo(now) <= 0) {
            busyUntil = null;
        }
        Set<ClusterRun> due = new LinkedHashSet<>();
        changed.stream().limit(limit).forEach(due::add);
        due.forEach(changed::remove);
        for (int taken = 0; taken < limit && hasExpiredTimer(now); taken++) {
            due.add(timers.removeFirst().cluster());
        }
        return due;
    }

    boolean hasDue(MonotonicTime now) {
        return !changed.isEmpty() || hasExpiredTimer(now);
    }

    private boolean hasExpiredTimer(MonotonicTime now) {
        return !timers.isEmpty() && timers.first().at().compareTo(now) <= 0;
    }
}
