package io.pgbaton.notifier.delivery;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The progress of a delivery. `since` is when it was queued and `due` is the time of the next attempt. `last` is
/// the latest attempt by this process. `abandoned` is the reason why no further attempt will be made.
public record Progress(
        int attempts,
        Instant since,
        Instant due,
        @Nullable Attempt last,
        @Nullable String givenUp) {

    public static Progress fresh(Instant now) {
        return new Progress(0, now, now, null, null);
    }

    public Progress tried(Attempt attempt, Instant due) {
        return new Progress(attempt.number(), since, due, attempt, givenUp);
    }

    /// Restarts the retry schedule at `until`, without counting an attempt.
    public Progress postponed(Instant until) {
        return new Progress(attempts, until, until, last, givenUp);
    }

    /// Abandons the delivery. `due` is when to retry writing the dead letter if that fails.
    public Progress givenUp(String why, Instant due) {
        return new Progress(attempts, since, due, last, why);
    }
}
