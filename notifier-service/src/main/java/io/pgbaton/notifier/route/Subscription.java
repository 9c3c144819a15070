package io.pgbaton.notifier.route;

import io.pgbaton.notifier.delivery.ReceiverId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A route from matching events to receivers. `hours` restricts when notifications are sent, and `digest` replaces
/// them with a periodic summary.
public record Subscription(
        String name,
        EventMatcher match,
        List<ReceiverId> to,
        Optional<ActiveHours> hours,
        Optional<Escalation> escalation,
        Optional<Fallback> fallback,
        Optional<Duration> digest) {

    /// Creates a subscription without a fallback or a digest.
    public Subscription(
            String name,
            EventMatcher match,
            List<ReceiverId> to,
            Optional<ActiveHours> hours,
            Optional<Escalation> escalation) {
        this(name, match, to, hours, escalation, Optional.empty(), Optional.empty());
    }

    public Subscription {
        to = List.copyOf(to);
    }

    /// The receivers to notify when a delivery has failed `after` times or is refused.
    public record Fallback(int after, List<ReceiverId> to) {

        public Fallback {
            to = List.copyOf(to);
        }
    }
}
