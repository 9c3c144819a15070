package io.pgbaton.notifier.route;

import io.pgbaton.notifier.delivery.ReceiverId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The receivers to notify if an incident is still unacknowledged `after` the first notification.
public record Escalation(Duration after, List<ReceiverId> to) {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);

    public Escalation {
        to = List.copyOf(to);
    }

    /// Decides whether the escalation is due. While the first notification is delayed by active hours or a silence,
    /// the decision is rechecked periodically.
    public static NotificationVerdict due(Instant firstNotifiedAt, Duration after, Instant now) {
        Instant recheckAt = now.plus(RECHECK_INTERVAL);
        Instant due = firstNotifiedAt.isBefore(recheckAt) ? firstNotifiedAt.plus(after) : recheckAt;
        return due.isAfter(now)
                ? new NotificationVerdict.Postpone(due, "the escalation delay has not elapsed")
                : new NotificationVerdict.Send();
    }
}
