package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.delivery.QueuedDelivery;

/// Stores deliveries that failed permanently. A delivery is not discarded until it has been stored here.
public interface DeadLetterQueue {

    /// Returns true once the delivery is stored durably. The same delivery may be stored twice.
    boolean store(QueuedDelivery queued, String reason);

    /// Publishes an event that reports the failed delivery. Returns true once the event is stored durably.
    boolean publishFailureEvent(QueuedDelivery queued, String reason);
}
