package io.pgbaton.agent.concurrent;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Limits a recurring log message to once a minute.
public final class EveryMinute {

    private static final long PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    private final AtomicLong said = new AtomicLong(System.nanoTime() - PAUSE_NANOS);

    /// Returns true for at most one caller per minute.
    public boolean isDue() {
        long last = said.get();
        long now = System.nanoTime();
        return now - last >= PAUSE_NANOS && said.compareAndSet(last, now);
    }
}
