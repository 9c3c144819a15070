package io.pgbaton.failover.evidence;

import java.time.Duration;

/// A reading of this process's monotonic clock. Leases are measured on this clock, because the wall clock can jump.
public record MonotonicTime(long nanos) implements Comparable<MonotonicTime> {

    public Duration since(MonotonicTime earlier) {
        return Duration.ofNanos(nanos - earlier.nanos);
    }

    public MonotonicTime plus(Duration duration) {
        return new MonotonicTime(nanos + duration.toNanos());
    }

    public static MonotonicTime later(MonotonicTime one, MonotonicTime other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    @Override
    public int compareTo(MonotonicTime other) {
        // nanoTime may overflow, so only the sign of the difference is meaningful
        return Long.signum(nanos - other.nanos);
    }
}
