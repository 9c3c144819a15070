package io.pgbaton.failover.decide.state;

import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Instant;

/// The time of a decision: `moment` for measuring durations and `instant` for display.
public record DecisionTime(MonotonicTime moment, Instant instant) {}
