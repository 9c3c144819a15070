package io.pgbaton.fleet.process;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/// Runs cleanup steps in reverse order when it is closed or when the JVM is terminated (Ctrl-C, SIGTERM). On
/// termination, a `finally` block alone would leave PostgreSQL running and gigabytes of data on disk.
public final class Teardown implements AutoCloseable {

    private final Deque<Runnable> steps = new ArrayDeque<>();
    private boolean closed;

    private Teardown() {}

    public static Teardown begin() {
        Teardown teardown = new Teardown();
        Runtime.getRuntime().addShutdownHook(new Thread(teardown::close, "teardown"));
        return teardown;
    }

    /// Registers a cleanup step and returns `resource`. If this object is already closed, runs the step
    /// immediately.
    public synchronized <T> T register(T resource, Consumer<T> cleanup) {
        steps.push(() -> cleanup.accept(resource));
        if (closed) {
            close();
        }
        return resource;
    }

    /// Runs all steps. If one fails, its exception is thrown after the others have run.
    @Override
    public synchronized void close() {
        closed = true;
        Runnable last = steps.poll();
        if (last != null) {
            try {
                last.run();
            } finally {
                close();
            }
        }
    }
}
