package io.pgbaton.notifier.grouping;

import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.dispatch.DeliverySender;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// Sends deliveries to their receivers. Deliveries that are due together for a batch webhook share one request.
public final class BatchingSender implements DeliverySender {

    /// Short compared with a request, but long compared with the gap between events in a burst.
    private static final Duration LINGER = Duration.ofMillis(50);

    private static final int MAX_BATCH_SIZE = 100;

    private final Supplier<Subscriptions> subscriptions;
    private final DeliveryTransport transport;
    private final BatchCollector collector = new BatchCollector(LINGER);

    public BatchingSender(Supplier<Subscriptions> subscriptions, DeliveryTransport transport) {
        this.subscriptions = subscriptions;
        this.transport = transport;
    }

    @Override
    public AttemptOutcome deliver(Delivery delivery) throws InterruptedException {
        if (delivery.target().isHumanFacing() || !delivery.target().supportsBatching()) {
            return subscriptions.get().deliver(delivery, transport);
        }
        return collector.join(delivery, () -> 0, this::sendBatches);
    }

    @Override
    public Optional<CompletionStage<AttemptOutcome>> deliverAsync(Delivery delivery) {
        return delivery.target().supportsBatching()
                ? Optional.empty()
                : subscriptions.get().deliverAsync(delivery, transport);
    }

    private Map<String, AttemptOutcome> sendBatches(List<Delivery> all) throws InterruptedException {
        Map<String, AttemptOutcome> outcomes = new HashMap<>();
        for (int from = 0; from < all.size(); from += MAX_BATCH_SIZE) {
            List<Delivery> batch = all.subList(from, Math.min(all.size(), from + MAX_BATCH_SIZE));
            AttemptOutcome outcome = subscriptions.get().deliver(batch, transport);
            batch.forEach(each -> outcomes.put(each.id(), outcome));
        }
        return outcomes;
    }
}
