package io.pgbaton.failover.evidence;

import java.time.Duration;

/// The time at which the last record of a cluster was read, from any writer. A long gap in all of a cluster's
/// records means that Kafka was unavailable or this service stalled, not that a node failed. The end of such a gap
/// therefore renews every lease (rules F2, O1).
record ClusterTraffic(MonotonicTime last, boolean ownMarker) {

    /// Three heartbeats of every node at the usual interval.
    private static final Duration STALL_THRESHOLD = Duration.ofMillis(1600);

    boolean wasStalled(MonotonicTime now) {
        return now.since(last).compareTo(STALL_THRESHOLD) >= 0;
    }

    ClusterTraffic read(MonotonicTime now) {
        return new ClusterTraffic(now, false);
    }

    ClusterTraffic readMarker(MonotonicTime now) {
        return new ClusterTraffic(now, true);
    }
}
