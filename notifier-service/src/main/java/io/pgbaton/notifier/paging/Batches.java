package io.pgbaton.notifier.paging;

import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.dispatch.Courier;
import io.pgbaton.notifier.endpoint.Transport;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// Sends deliveries to their receivers. Deliveries that are due together for a batch webhook share one request.
public final class Batches implements Courier {

    /// Short compared with a request, but long compared with the gap between events in a burst.
    private static final Duration LOOK = Duration.ofMillis(50);

    private static final int MOST = 100;

    private final Supplier<Subscriptions> subscriptions;
    private final Transport transport;
    private final Gatherings gatherings = new Gatherings(LOOK);

    public Batches(Supplier<Subscriptions> subscriptions, Transport transport) {
        this.subscriptions = subscriptions;
        this.transport = transport;
    }

    @Override
    public AttemptOutcome deliver(Delivery delivery) throws InterruptedException {
        if (delivery.target().isForPeople() || !delivery.target().gathers()) {
            return subscriptions.get().deliver(delivery, transport);
        }
        return gatherings.join(delivery, () -> 0, this::sent);
    }

    @Override
    public Optional<CompletionStage<AttemptOutcome>> begin(Delivery delivery) {
        return delivery.target().gathers()
                ? Optional.empty()
                : subscriptions.get().begin(delivery, transport);
    }

    private Map<String, AttemptOutcome> sent(List<Delivery> all) throws InterruptedException {
        Map<String, AttemptOutcome> outcomes = new HashMap<>();
        for (int from = 0; from < all.size(); from += MOST) {
            List<Delivery> some = all.subList(from, Math.min(all.size(), from + MOST));
            AttemptOutcome outcome = subscriptions.get().deliver(some, transport);
            some.forEach(each -> outcomes.put(each.id(), outcome));
        }
        return outcomes;
    }
}
