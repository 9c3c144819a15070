package io.pgbaton.failover.run;

import io.pgbaton.failover.evidence.MonotonicTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/// The clusters that need a decision, so that a turn visits no others. Clusters with new input come before
/// those whose timer has expired.
final class DecisionSchedule {

    private final Set<ClusterRun> changed = new LinkedHashSet<>();
    private final NavigableSet<Entry> timers =
            new TreeSet<>(Comparator.comparing(Entry::at).thenComparingLong(Entry::number));
    private final Map<ClusterRun, Entry> timerOf = new HashMap<>();
    private long count;

    private record Entry(MonotonicTime at, long number, ClusterRun cluster) {}

    void changed(ClusterRun cluster) {
        changed.add(cluster);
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
