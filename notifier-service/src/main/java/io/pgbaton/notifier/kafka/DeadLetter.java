package io.pgbaton.notifier.kafka;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import java.time.Instant;

/// A record of `pgbaton.dead-letters`: the event, the receiver and the reason why delivery failed.
public record DeadLetter(String delivery, String subscription, String target, Failure why, ClusterEvent event) {

    public record Failure(String reason, int attempts, Instant since, Instant at) {}

    static DeadLetter of(QueuedDelivery queued, String reason, Instant now) {
        Failure why = new Failure(
                reason, queued.progress().attempts(), queued.progress().since(), now);
        return new DeadLetter(
                queued.id(),
                queued.delivery().subscription(),
                queued.delivery().target().toString(),
                why,
                queued.delivery().event());
    }
}
