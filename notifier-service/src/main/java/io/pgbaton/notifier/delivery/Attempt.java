package io.pgbaton.notifier.delivery;

import java.time.Duration;
import java.time.Instant;

/// One delivery attempt. `number` starts at 1.
public record Attempt(int number, Instant at, AttemptOutcome outcome, Duration duration) {}
