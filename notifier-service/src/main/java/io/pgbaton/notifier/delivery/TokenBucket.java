package io.pgbaton.notifier.delivery;

import java.time.Duration;
import java.time.Instant;

/// Rate-limits deliveries to a receiver, allowing a burst of `perSecond`. Excess deliveries wait and are never
/// dropped. `tokens` is the balance at time `at`.
public record TokenBucket(int perSecond, double left, Instant at) {

    public static TokenBucket full(int perSecond, Instant now) {
        return new TokenBucket(perSecond, perSecond, now);
    }

    public boolean has(Instant now) {
        return leftAt(now) >= 1;
    }

    public TokenBucket taken(Instant now) {
        return new TokenBucket(perSecond, leftAt(now) - 1, now);
    }

    private double leftAt(Instant now) {
        double seconds = Math.max(0, Duration.between(at, now).toNanos() / 1e9);
        return Math.min(perSecond, left + seconds * perSecond);
    }
}
