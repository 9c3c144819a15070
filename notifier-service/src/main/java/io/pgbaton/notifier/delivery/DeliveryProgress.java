package io.pgbaton.notifier.delivery;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The progress of a delivery. `since` is when it was queued and `due` is the time of the next attempt. `last` is
/// the latest attempt by this process. `abandoned` is the reason why no further attempt will be made.
public record DeliveryProgress(
        int attempts,
        Instant since,
        Instant due,
        @Nullable Attempt last,
        @Nullable String abandoned) {

    public static DeliveryProgress initial(Instant now) {
        return new DeliveryProgress(0, now, now, null, null);
    }

    public DeliveryProgress withAttempt(Attempt attempt, Instant due) {
        return new DeliveryProgress(attempt.number(), since, due, attempt, abandoned);
    }

    /// Restarts the retry schedule at `until`, without counting an attempt.
    public DeliveryProgress postponed(Instant until) {
        return new DeliveryProgress(attempts, until, until, last, abandoned);
    }

    /// Abandons the delivery. `due` is when to retry writing the dead letter if that fails.
    public DeliveryProgress abandoned(String reason, Instant due) {
        return new DeliveryProgress(attempts, since, due, last, reason);
    }
}
