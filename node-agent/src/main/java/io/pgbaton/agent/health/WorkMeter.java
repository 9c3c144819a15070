package io.pgbaton.agent.health;

import io.pgbaton.contracts.report.WorkProgress;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Measures the rate of long-running work and the time since it last advanced.
public final class WorkMeter implements AutoCloseable {
    private static final long WINDOW_NANOS = Duration.ofSeconds(10).toNanos();

    private final WorkProgress.Activity activity;
    private final LongSupplier nanos;
    /// The rate is measured from `older`, which is one to two windows before `latest`.
    private Sample older;

    private Sample newer;
    private Sample latest;
    private long total;
    private long activeAt;
    private boolean closed;

    private record Sample(long bytes, long nanos) {}

    WorkMeter(WorkProgress.Activity activity, LongSupplier nanos) {
        this.activity = activity;
        this.nanos = nanos;
        this.activeAt = nanos.getAsLong();
        this.latest = new Sample(0, activeAt);
        this.older = latest;
        this.newer = latest;
    }

    /// Records the work done so far. `totalBytes` is zero if it is unknown.
    public synchronized void advance(long doneBytes, long totalBytes) {
        total = totalBytes;
        if (doneBytes > latest.bytes()) {
            markActive();
            latest = new Sample(doneBytes, activeAt);
            if (activeAt - newer.nanos() >= WINDOW_NANOS) {
                older = newer;
                newer = latest;
            }
        }
    }

    /// Records progress that cannot be measured in bytes.
    public synchronized void markActive() {
        activeAt = nanos.getAsLong();
    }

    /// Whether the work has not advanced for `timeout`.
    public synchronized boolean isStalled(Duration timeout) {
        return nanos.getAsLong() - activeAt > timeout.toNanos();
    }

    /// Returns null after the work has ended.
    synchronized @Nullable WorkProgress report() {
        long elapsed = latest.nanos() - older.nanos();
        long rate = elapsed == 0 ? 0 : Math.round((latest.bytes() - older.bytes()) * 1e9 / elapsed);
        long idleMillis = (nanos.getAsLong() - activeAt) / 1_000_000;
        return closed ? null : new WorkProgress(activity.key(), latest.bytes(), total, rate, idleMillis);
    }

    @Override
    public synchronized void close() {
        closed = true;
    }
}
