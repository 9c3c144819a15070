package io.pgbaton.notifier.delivery;

import java.time.Duration;
import java.time.Instant;

/// Rate-limits deliveries to a receiver, allowing a burst of `perSecond`. Excess deliveries wait and are never
/// dropped. `tokens` is the balance at time `at`.
public record TokenBucket(int perSecond, double tokens, Instant at) {

    public static TokenBucket full(int perSecond, Instant now) {
        return new TokenBucket(perSecond, perSecond, now);
    }

    public boolean hasToken(Instant now) {
        return tokensAt(now) >= 1;
    }

    public TokenBucket consume(Instant now) {
        return new TokenBucket(perSecond, tokensAt(now) - 1, now);
    }

    private double tokensAt(Instant now) {
        double seconds = Math.max(0, Duration.between(at, now).toNanos() / 1e9);
        return Math.min(perSecond, tokens + seconds * perSecond);
    }
}
