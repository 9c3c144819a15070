package io.pgbaton.fleet.load;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.Deadline;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Bounded waits for a fleet under load.
final class LoadWaits {

    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private LoadWaits() {}

    /// Returns how long it took until `condition` held.
    static Duration await(String what, BooleanSupplier condition) {
        return await(what, Duration.ofMillis(50), condition);
    }

    static Duration await(String what, Duration every, BooleanSupplier condition) {
        Deadline deadline = Deadline.in(TIMEOUT).pollingEvery(every);
        if (!deadline.await(condition)) {
            throw new FleetException("Timed out waiting for " + what);
        }
        return TIMEOUT.minus(deadline.remaining());
    }

    static void pause(Duration duration) {
        Deadline.in(duration).await(() -> false);
    }
}
