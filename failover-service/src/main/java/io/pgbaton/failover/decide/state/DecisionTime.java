package io.pgbaton.failover.decide.state;

import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.time.Instant;

/// The time of a decision: `moment` for measuring durations and `instant` for display. Reports that Kafka
/// received within `lag` before `moment` may not have been read yet (rule O7).

public record DecisionTime(MonotonicTime moment, Instant instant, Duration lag) {

    public DecisionTime(MonotonicTime moment, Instant instant) {
        this(moment, instant, Duration.ZERO);
    }

    public DecisionTime withLag(Duration other) {
        return new DecisionTime(moment, instant, other);
    }

    /// The time up to which reports have been read. Timeouts end by this time, because the awaited report may be
    /// in the backlog.
    public MonotonicTime readUntil() {
        return new MonotonicTime(moment.nanos() - lag.toNanos());
    }
}
