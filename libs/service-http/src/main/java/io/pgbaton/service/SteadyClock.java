package io.pgbaton.service;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/// A clock that adds the elapsed monotonic time to the wall-clock time at startup. Setting the system clock
/// therefore neither makes a node appear silent nor delays a retry. NTP also adjusts the rate of the monotonic
/// clock, so the two do not drift apart.
public final class SteadyClock extends Clock {

    private final Instant start = Clock.systemUTC().instant();
    private final long startNanos = System.nanoTime();

    @Override
    public Instant instant() {
        return start.plusNanos(System.nanoTime() - startNanos);
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return this;
    }
}
