package io.pgbaton.kafka;

import java.time.Duration;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;

/// Aborts a Kafka client when the wall clock is set back, so that its owner replaces it. Its timeouts, backoffs and
/// group heartbeats would otherwise stall for the length of the step. Only producers accept a [SteadyTime] instead.
public final class ClockWatch implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final long TOLERATED_STEP_MILLIS = 2_000;

    private final Thread thread;
    private volatile boolean setBack;

    private ClockWatch(Runnable abort) {
        Offset start = Offset.read();
        this.thread = Thread.ofPlatform().daemon().name("pgbaton-clock-watch").unstarted(() -> run(start, abort));
    }

    /// After a step, the consumer's current or next call throws a `WakeupException`.
    public static ClockWatch of(Consumer<?, ?> consumer) {
        return start(consumer::wakeup);
    }

    /// After a step, the client's pending and later calls fail.
    public static ClockWatch of(Admin admin) {
        return start(() -> admin.close(Duration.ZERO));
    }

    private static ClockWatch start(Runnable abort) {
        ClockWatch watch = new ClockWatch(abort);
        watch.thread.start();
        return watch;
    }

    public boolean wasSetBack() {
        return setBack;
    }

    private void run(Offset start, Runnable abort) {
        try {
            Offset previous = start;
            while (!setBack) {
                Thread.sleep(INTERVAL);
                Offset current = Offset.read();
                setBack = previous.minMillis() - current.maxMillis() > TOLERATED_STEP_MILLIS;
                previous = current;
            }
            abort.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// The wall clock minus the monotonic clock. It is a range, because the thread can pause between the readings.
    private record Offset(long minMillis, long maxMillis) {
        static Offset read() {
            long before = System.nanoTime() / 1_000_000;
            long wall = System.currentTimeMillis();
            long after = System.nanoTime() / 1_000_000;
            return new Offset(wall - after, wall - before);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
