package io.pgbaton.kafka;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Time;

/// A clock for producers that ignores steps of the wall clock. Kafka measures backoffs and timeouts in wall-clock time,
/// so after a step back, a producer can stall for the length of the step. Brokers assign the timestamps of records.
final class SteadyTime implements Time {

    private final long startMillis = System.currentTimeMillis();
    private final long startNanos = System.nanoTime();

    @Override
    public long milliseconds() {
        return startMillis + TimeUnit.NANOSECONDS.toMillis(nanoseconds() - startNanos);
    }

    @Override
    public long nanoseconds() {
        return System.nanoTime();
    }

    @Override
    public void sleep(long millis) {
        SYSTEM.sleep(millis);
    }

    @Override
    public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMillis)
            throws InterruptedException {
        synchronized (monitor) {
            while (!condition.get()) {
                long remaining = deadlineMillis - milliseconds();
                if (remaining <= 0) {
                    throw new TimeoutException("timed out waiting for Kafka");
                }
                monitor.wait(remaining);
            }
        }
    }
}
