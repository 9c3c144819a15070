package io.pgbaton.agent.concurrent;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Shares one execution of a task among callers. A caller gets the running execution, or its result until that is
/// older than `maxAge`. Frequent requests therefore cannot make the agent open more connections.
public final class SharedResult<T> {

    private static final ExecutorService THREADS = Executors.newVirtualThreadPerTaskExecutor();

    private final Duration maxAge;
    private @Nullable Future<T> last;
    private volatile long endedNanos;

    public SharedResult(Duration maxAge) {
        this.maxAge = maxAge;
    }

    /// Returns the result if it arrives within `timeout`. Otherwise the task keeps running, and no second one is
    /// started.
    public T get(Duration timeout, Callable<T> work) throws TimeoutException {
        return await(submit(work), timeout);
    }

    public static <T> T await(Future<T> work, Duration timeout) throws TimeoutException {
        try {
            return work.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a background check failed: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TimeoutException("interrupted");
        }
    }

    public synchronized Future<T> submit(Callable<T> work) {
        Future<T> current = last;
        if (current != null && (!current.isDone() || System.nanoTime() - endedNanos < maxAge.toNanos())) {
            return current;
        }
        Future<T> future = THREADS.submit(() -> {
            try {
                return work.call();
            } finally {
                endedNanos = System.nanoTime();
            }
        });
        last = future;
        return future;
    }
}
