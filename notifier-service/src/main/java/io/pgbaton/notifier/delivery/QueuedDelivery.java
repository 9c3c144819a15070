package io.pgbaton.notifier.delivery;

import io.pgbaton.notifier.incident.EventPosition;
import java.time.Instant;

/// A delivery with its event's position and its progress.
public record QueuedDelivery(Delivery delivery, EventPosition position, DeliveryProgress progress) {

    public String id() {
        return delivery.id();
    }

    public boolean isDue(Instant now) {
        return !progress.due().isAfter(now);
    }

    public QueuedDelivery with(DeliveryProgress changed) {
        return new QueuedDelivery(delivery, position, changed);
    }
}
