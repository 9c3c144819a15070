package io.pgbaton.fleet.process;

import io.pgbaton.fleet.FleetException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// A deadline on the monotonic clock, with methods that poll until it expires.
public final class Deadline {

    private static final Duration POLL = Duration.ofMillis(20);

    private final long endNanos;
    private final Duration poll;

    private Deadline(long endNanos, Duration poll) {
        this.endNanos = endNanos;
        this.poll = poll;
    }

    public static Deadline in(Duration timeout) {
        return new Deadline(System.nanoTime() + timeout.toNanos(), POLL);
    }

    /// The same deadline with a longer polling interval, for conditions that are expensive to check.
    public Deadline pollingEvery(Duration interval) {
        return new Deadline(endNanos, interval);
    }

    public boolean isExpired() {
        return System.nanoTime() - endNanos >= 0;
    }

    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, endNanos - System.nanoTime()));
    }

    /// Returns whether `condition` became true before the deadline.
    public boolean await(BooleanSupplier condition) {
        return awaitWhile(() -> true, condition);
    }

    /// Returns whether `condition` became true before the deadline and while `keepWaiting` was true. A true result
    /// is not checked again, because a second check may fail on a busy machine.
    public boolean awaitWhile(BooleanSupplier keepWaiting, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (isExpired() || !keepWaiting.getAsBoolean()) {
                return false;
            }
            LockSupport.parkNanos(poll.toNanos());
            if (Thread.interrupted()) {
                Thread.currentThread().interrupt();
                throw new FleetException("Interrupted");
            }
        }
        return true;
    }

    /// Returns the first value that `lookup` finds before the deadline.
    public <T> Optional<T> awaitFound(Supplier<Optional<T>> lookup) {
        AtomicReference<Optional<T>> found = new AtomicReference<>(Optional.empty());
        await(() -> {
            found.set(lookup.get());
            return found.get().isPresent();
        });
        return found.get();
    }
}
