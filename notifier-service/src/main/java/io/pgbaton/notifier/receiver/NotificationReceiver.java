package io.pgbaton.notifier.receiver;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// A configured destination for notifications. Implementations must keep secrets out of `toString`.
public interface NotificationReceiver {

    ReceiverId target();

    /// Returns an opaque identifier of the destination. A disabled receiver is re-enabled when it changes.
    String fingerprint();

    /// Returns the rate limit in deliveries per second, or 0 for none. Human-facing receivers use grouping instead.
    default int perSecond() {
        return 0;
    }

    /// A message rendered for display. `head` holds the headers and other metadata.
    record Preview(Map<String, String> head, String body) {}

    /// Renders the message without sending it. The result may contain secrets.
    Preview preview(HttpReceiver.MessageContext context);

    /// Makes one attempt, limited by the transport's timeout. The caller handles retries.
    AttemptOutcome deliver(Delivery delivery, DeliveryTransport transport) throws InterruptedException;

    /// Starts a non-blocking attempt. Returns empty if that is not possible.
    default Optional<CompletionStage<AttemptOutcome>> deliverAsync(Delivery delivery, DeliveryTransport transport) {
        return Optional.empty();
    }
}
