package io.pgbaton.notifier.endpoint;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.Target;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// How a target is reached: a record of its channel, in the channel's own package. Secrets stay out of
/// `toString`.
public interface Endpoint {

    Target target();

    /// A word for where it leads that gives nothing away: a disabled endpoint comes back when this changes.
    String fingerprint();

    /// How many deliveries it takes in a second; 0: as many as there are. People are spoken to in a rhythm of
    /// their own.
    default int perSecond() {
        return 0;
    }

    /// What a receiver gets, for a person to look at: `head` are headers and what else stands before `body`.
    record Preview(Map<String, String> head, String body) {}

    /// What it would be told, without telling it. Secrets may still stand in it.
    Preview preview(HttpEndpoint.Telling telling);

    /// Makes one attempt, and gives up within `transport.patience()`. Retries are not its business.
    AttemptOutcome deliver(Delivery delivery, Transport transport) throws InterruptedException;

    /// Begins the same attempt and waits for nothing. Empty when that cannot be, now or ever.
    default Optional<CompletionStage<AttemptOutcome>> begin(Delivery delivery, Transport transport) {
        return Optional.empty();
    }
}
