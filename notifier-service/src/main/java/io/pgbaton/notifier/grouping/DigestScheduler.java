package io.pgbaton.notifier.grouping;

import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.DeliveryProgress;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.route.Subscription;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Queues the periodic digests. Every instance does so at the end of each period; they produce the same delivery
/// ID.
public final class DigestScheduler {

    private final DigestRows rows;
    private final BufferedDeliveryLog deliveryLog;
    private final Supplier<Subscriptions> subscriptions;
    /// The end of the last period that this instance completed, by subscription.
    private final Map<String, Instant> lastPeriodEnd = new HashMap<>();

    public DigestScheduler(Database database, BufferedDeliveryLog deliveryLog, Supplier<Subscriptions> subscriptions) {
        this.rows = new DigestRows(database);
        this.deliveryLog = deliveryLog;
        this.subscriptions = subscriptions;
    }

    /// Periods start at multiples of their length since the epoch, so a daily period starts at midnight UTC.
    public void queueDueDigests(Instant now) {
        for (Subscription subscription : subscriptions.get().routing().subscriptions()) {
            subscription.digest().ifPresent(length -> {
                long period = length.toSeconds();
                Instant end = Instant.ofEpochSecond(now.getEpochSecond() / period * period);
                if (!end.equals(lastPeriodEnd.get(subscription.name())) && queueDigest(subscription, end)) {
                    lastPeriodEnd.put(subscription.name(), end);
                }
            });
        }
    }

    /// Returns false if the database is unavailable, so that the caller retries.
    private boolean queueDigest(Subscription subscription, Instant end) {
        if (!deliveryLog.isAvailable()) {
            return false;
        }
        try {
            for (ReceiverId target : subscription.to()) {
                List<Delivery> waiting = rows.waiting(subscription.name(), target, end);
                // One query returns a limited number of rows, so a large backlog yields several digests.
                while (!waiting.isEmpty()) {
                    Delivery digest = SummaryMessages.ofPeriod(waiting, end);
                    QueuedDelivery queued =
                            new QueuedDelivery(digest, new EventPosition(0, 0), DeliveryProgress.initial(end));
                    if (!deliveryLog.open(List.of(), List.of(queued))) {
                        return false;
                    }
                    rows.markIncluded(waiting, digest.id());
                    waiting = rows.waiting(subscription.name(), target, end);
                }
            }
            return true;
        } catch (DeliveryLogException e) {
            deliveryLog.markUnavailable(e);
            return false;
        }
    }
}
