package io.pgbaton.notifier.delivery;

import java.time.Duration;
import java.time.Instant;

/// A per-receiver circuit breaker. It opens after several consecutive failures and later lets one probe through.
/// This protects the receiver and preserves the retry attempts of queued deliveries.
public sealed interface CircuitBreaker {

    static CircuitBreaker closed() {
        return new Closed(0);
    }

    /// The normal state, with the number of consecutive failures.
    record Closed(int failures) implements CircuitBreaker {}

    /// No attempts are made before `until`. `pause` doubles with each failed probe.
    record Open(Instant until, Duration pause) implements CircuitBreaker {}

    /// The number of consecutive failures that opens the breaker, and the initial and maximum pause.
    record Rules(int failures, Duration pause, Duration maxPause) {
        public static final Rules DEFAULT = new Rules(5, Duration.ofSeconds(15), Duration.ofMinutes(5));
    }

    /// Returns how many deliveries may be in flight.
    default int allowedConcurrency(int limit, Instant now) {
        return switch (this) {
            case Closed _ -> limit;
            case Open open -> now.isBefore(open.until) ? 0 : 1;
        };
    }

    default boolean isOpen(Instant now) {
        return allowedConcurrency(1, now) == 0;
    }

    default CircuitBreaker succeeded() {
        return closed();
    }

    default CircuitBreaker failed(Rules rules, Instant now) {
        return switch (this) {
            case Closed closed when closed.failures + 1 < rules.failures -> new Closed(closed.failures + 1);
            case Closed _ -> new Open(now.plus(rules.pause), rules.pause);
            // Ignore late failures of deliveries that were in flight when the breaker opened.
            case Open open when now.isBefore(open.until) -> open;
            case Open open -> reopened(open, rules, now);
        };
    }

    /// Opens the breaker for the delay that the receiver requested with `Retry-After`.
    default CircuitBreaker openFor(Duration pause, Instant now) {
        return new Open(now.plus(pause), pause);
    }

    private static CircuitBreaker reopened(Open open, Rules rules, Instant now) {
        Duration doubled = open.pause.multipliedBy(2);
        Duration pause = doubled.compareTo(rules.maxPause) > 0 ? rules.maxPause : doubled;
        return new Open(now.plus(pause), pause);
    }

    /// Returns the gauge value: 0 for closed, 1 for half-open, 2 for open.
    default int level(Instant now) {
        return switch (this) {
            case Closed _ -> 0;
            case Open _ -> isOpen(now) ? 2 : 1;
        };
    }
}
