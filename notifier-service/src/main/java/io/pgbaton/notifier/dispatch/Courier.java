package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// Makes one attempt at a delivery, by the way its target needs. May take its time: each attempt has a virtual thread.
@FunctionalInterface
public interface Courier {

    AttemptOutcome deliver(Delivery delivery) throws InterruptedException;

    /// The same attempt without a thread that waits for it, which would cost as much as all the rest. Comes back at
    /// once; empty when nothing was begun, and [#deliver] has to do it.
    default Optional<CompletionStage<AttemptOutcome>> begin(Delivery delivery) {
        return Optional.empty();
    }
}
