package io.pgbaton.agent.concurrent;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Limits a recurring log message to once a minute.
public final class LogThrottle {

    private static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    private final AtomicLong lastLogged = new AtomicLong(System.nanoTime() - INTERVAL_NANOS);

    /// Returns true for at most one caller per minute.
    public boolean isDue() {
        long last = lastLogged.get();
        long now = System.nanoTime();
        return now - last >= INTERVAL_NANOS && lastLogged.compareAndSet(last, now);
    }
}
