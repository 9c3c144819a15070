package io.pgbaton.simulation.runtime;

/// A host's monotonic clock (`CLOCK_BOOTTIME`). It has an offset from true time and drifts by `partsPerMillion`.
public final class HostClock {

    private static final long MILLION = 1_000_000;

    private final Scheduler scheduler;
    private final long offset;
    private final long partsPerMillion;

    public HostClock(Scheduler scheduler, long offset, long partsPerMillion) {
        this.scheduler = scheduler;
        this.offset = offset;
        this.partsPerMillion = partsPerMillion;
    }

    public long nanos() {
        long now = scheduler.now();
        return offset + now + now * partsPerMillion / MILLION;
    }

    /// Returns the true time that passes while this clock advances by `nanos`, rounded up as a timer does.
    public long trueNanos(long nanos) {
        return nanos * MILLION / (MILLION + partsPerMillion) + 1;
    }
}
