package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// Makes one delivery attempt. It may block, because each attempt runs on a virtual thread.
@FunctionalInterface
public interface DeliverySender {

    AttemptOutcome deliver(Delivery delivery) throws InterruptedException;

    /// Starts the attempt without a thread, which would double the cost of a delivery. Returns empty if the attempt
    /// was not started and [#deliver] must be used.
    default Optional<CompletionStage<AttemptOutcome>> deliverAsync(Delivery delivery) {
        return Optional.empty();
    }
}
