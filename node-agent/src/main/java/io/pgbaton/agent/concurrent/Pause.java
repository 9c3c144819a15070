package io.pgbaton.agent.concurrent;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Short, bounded waits.
public final class Pause {

    private Pause() {}

    public static void millis(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Polls `condition` until it is true. Returns false on timeout or interruption.
    public static boolean until(BooleanSupplier condition, Duration timeout, long pollMillis) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() >= deadline || Thread.currentThread().isInterrupted()) {
                return false;
            }
            millis(pollMillis);
        }
        return true;
    }
}
