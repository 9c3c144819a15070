package io.pgbaton.agent.postgres;

import io.pgbaton.agent.concurrent.Pause;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Tracks how long a load balancer may still route sessions to this server as the primary. Every server starts
/// read-only (rule L5), so it must not start before then.
public final class AdvertisedPrimary {

    /// The longest check interval that is honored. Health checks are anonymous, and must not delay a start for long.
    public static final Duration MAX_INTERVAL = Duration.ofSeconds(1);

    /// The time for the next check to connect and for its result to take effect.
    private static final Duration MARGIN = Duration.ofMillis(500);

    private final AtomicLong untilNanos = new AtomicLong(System.nanoTime());

    /// Records that a load balancer was sent a passing check, and repeats the check after `interval`.
    public void confirmed(Duration interval) {
        long until = System.nanoTime() + Math.min(interval.toNanos(), MAX_INTERVAL.toNanos()) + MARGIN.toNanos();
        untilNanos.updateAndGet(former -> until - former > 0 ? until : former);
    }

    /// Returns a starter that first waits until every load balancer has repeated its check.
    public ServerStarter delaying(ServerStarter starter) {
        return (command, timeout) -> {
            Pause.millis(Math.max(0, Math.ceilDiv(untilNanos.get() - System.nanoTime(), 1_000_000)));
            return starter.run(command, timeout);
        };
    }
}
