package io.pgbaton.failover.evidence;

import java.time.Duration;

/// The time at which the last record of a cluster was read, from any writer. A long gap in all of a cluster's
/// records means that Kafka was unavailable or this service stalled, not that a node failed. The end of such a gap
/// therefore restarts the silence of every node (rule F1a).
record ClusterTraffic(MonotonicTime last, boolean ownMarker) {

    /// Three heartbeats of every node at the usual interval.
    private static final Duration STALL_THRESHOLD = Duration.ofMillis(1600);

    /// The measured lag also grows while Kafka is stalled.
    private static final Duration MAX_EXCUSED = Duration.ofSeconds(3);

    MonotonicTime stalledFrom() {
        return last.plus(STALL_THRESHOLD);
    }

    boolean wasStalled(MonotonicTime now) {
        return now.since(last).compareTo(STALL_THRESHOLD) >= 0;
    }

    /// Shortens the current gap by the time that the next record spent in the backlog (rule O7).
    ClusterTraffic excusing(Duration lag) {
        return new ClusterTraffic(last.plus(lag.compareTo(MAX_EXCUSED) < 0 ? lag : MAX_EXCUSED), ownMarker);
    }

    ClusterTraffic read(MonotonicTime now) {
        return new ClusterTraffic(now, false);
    }

    ClusterTraffic readMarker(MonotonicTime now) {
        return new ClusterTraffic(now, true);
    }
}
