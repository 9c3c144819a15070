package io.pgbaton.notifier.route;

import io.pgbaton.notifier.delivery.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The receivers to notify if an incident is still unacknowledged `after` the first notification.
public record Escalation(Duration after, List<Target> to) {

    private static final Duration AGAIN = Duration.ofSeconds(30);

    public Escalation {
        to = List.copyOf(to);
    }

    /// Decides whether the escalation is due. While the first notification is delayed by active hours or a silence,
    /// the decision is rechecked periodically.
    public static Verdict due(Instant told, Duration after, Instant now) {
        Instant again = now.plus(AGAIN);
        Instant due = told.isBefore(again) ? told.plus(after) : again;
        return due.isAfter(now) ? new Verdict.Later(due, "the escalation delay has not elapsed") : new Verdict.Tell();
    }
}
