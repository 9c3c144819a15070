package io.pgbaton.failover.evidence;

import java.time.Duration;

/// The time at which the last record of a cluster was read, from any writer. A long gap in all of a cluster's
/// records means that Kafka was unavailable or this service stalled, not that a node failed. The end of such a gap
/// therefore renews every lease (rules F2, O1).
record BusActivity(MonotonicTime last, boolean ownMarker) {

    /// Three heartbeats of every node at the usual interval.
    private static final Duration LONGEST = Duration.ofMillis(1600);

    boolean wasStill(MonotonicTime now) {
        return now.since(last).compareTo(LONGEST) >= 0;
    }

    BusActivity read(MonotonicTime now) {
        return new BusActivity(now, false);
    }

    BusActivity readMarker(MonotonicTime now) {
        return new BusActivity(now, true);
    }
}
