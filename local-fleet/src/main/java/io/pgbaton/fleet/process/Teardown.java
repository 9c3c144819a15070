package io.pgbaton.fleet.process;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/// Ends what was started, the last first: when it is closed, or when this process is told to end (Ctrl-C, SIGTERM).
/// A `finally` alone would then leave a PostgreSQL running, and gigabytes in its folder.
public final class Teardown implements AutoCloseable {

    private final Deque<Runnable> steps = new ArrayDeque<>();
    private boolean closed;

    private Teardown() {}

    public static Teardown begin() {
        Teardown teardown = new Teardown();
        Runtime.getRuntime().addShutdownHook(new Thread(teardown::close, "teardown"));
        return teardown;
    }

    /// Gives `started` back. What comes after the end is ended at once.
    public synchronized <T> T of(T started, Consumer<T> end) {
        steps.push(() -> end.accept(started));
        if (closed) {
            close();
        }
        return started;
    }

    /// A step that fails is thrown, after the others have been taken.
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
