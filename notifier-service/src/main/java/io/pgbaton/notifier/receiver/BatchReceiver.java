package io.pgbaton.notifier.receiver;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import java.util.List;

/// A receiver that accepts several deliveries in one request.
public interface BatchReceiver extends NotificationReceiver {

    /// Makes one attempt for the whole batch. The outcome applies to every delivery.
    AttemptOutcome deliver(List<Delivery> all, DeliveryTransport transport) throws InterruptedException;
}
