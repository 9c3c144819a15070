package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.DeliveryProgress;
import io.pgbaton.notifier.delivery.DeliveryStatus;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.DisabledReceivers;
import io.pgbaton.notifier.deliverylog.OutcomeWriter;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import io.pgbaton.notifier.receiver.ReceiverRegistry;
import io.pgbaton.notifier.route.Routing;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the outcome of an attempt. A delivery leaves the queue only when its outcome is recorded or buffered,
/// and a permanently failed one only when it is in the dead-letter topic and has been reported.
public final class OutcomeRecorder {

    private static final Duration DEAD_LETTER_RETRY_DELAY = Duration.ofSeconds(10);
    private static final String RECEIVER_DISABLED = "the receiver is disabled (410 Gone)";
    private static final Logger LOG = LoggerFactory.getLogger(OutcomeRecorder.class);

    private final Stores stores;
    private final DeliveryQueue queue;
    private final FailureRouting failureRouting;
    private final DeliveryMetrics counters;

    public OutcomeRecorder(
            Stores stores, DeliveryQueue queue, FailureRouting failureRouting, DeliveryMetrics counters) {
        this.stores = stores;
        this.queue = queue;
        this.failureRouting = failureRouting;
        this.counters = counters;
    }

    /// The stores that record outcomes.
    public record Stores(
            BufferedDeliveryLog deliveryLog,
            OutcomeWriter writer,
            DisabledReceivers disabled,
            OffsetTracker offsetTracker,
            Clock clock) {}

    /// Where failed deliveries go: the dead-letter topic and the fallback receivers in `routing`.
    public record FailureRouting(
            DeadLetterQueue deadLetters, Supplier<ReceiverRegistry> directory, Supplier<Routing> routing) {}

    /// Whether the delivery needs no further attempt and only has to be dead-lettered.
    boolean isAbandoned(QueuedDelivery queued) {
        return queued.progress().abandoned() != null || isDisabled(queued);
    }

    private boolean isDisabled(QueuedDelivery queued) {
        Optional<NotificationReceiver> endpoint =
                failureRouting.directory.get().of(queued.delivery().target());
        return endpoint.isPresent() && stores.disabled.contains(endpoint.get());
    }

    void delivered(QueuedDelivery queued) {
        count(queued);
        complete(queued, DeliveryStatus.DELIVERED);
    }

    /// Reserves space for one outcome without blocking. On success the caller must call [#deliveredReserved].
    boolean reserve() {
        return stores.writer.reserve();
    }

    /// Records a success without blocking. Only for receivers that do not follow incidents.
    void deliveredReserved(QueuedDelivery queued) {
        stores.writer.writeReserved(queued, DeliveryStatus.DELIVERED, () -> settle(queued));
        queue.done(queued);
        count(queued);
    }

    private void count(QueuedDelivery delivered) {
        LOG.debug("Delivered {} to {}", delivered.id(), delivered.delivery().target());
        counters.delivery(delivered, "delivered");
        counters.latency(
                delivered, Duration.between(delivered.delivery().event().at(), stores.clock.instant()));
    }

    /// Requeues a failed delivery. It moves to the delivery log if the next attempt is far off. If the receiver's
    /// circuit breaker is open, all of that receiver's deliveries move there, in order.
    void scheduleRetry(QueuedDelivery queued) {
        counters.delivery(queued, "failed");
        Instant now = stores.clock.instant();
        ReceiverId target = queued.delivery().target();
        LOG.info("Failed to deliver {}", describe(queued));
        if (queued.progress().attempts() == failureRouting.routing.get().fallbackThreshold(queued.delivery())) {
            notifyFallbacks(queued);
        }
        boolean beyondHorizon = queued.progress().due().isAfter(now.plus(Outbox.HORIZON));
        boolean breakerOpen = queue.isOpen(target, now);
        if (breakerOpen) {
            queue.older().mark(target);
        }
        boolean recorded = stores.deliveryLog.note(
                queued, beyondHorizon || breakerOpen ? DeliveryStatus.ANYWHERE : DeliveryStatus.HERE);
        if (recorded && (beyondHorizon || breakerOpen)) {
            done(queued);
        } else {
            queue.requeue(queued);
        }
        if (recorded && breakerOpen) {
            spillToLog(target);
        }
    }

    /// Queues deliveries to the fallback receivers under new IDs. The original delivery keeps its retry schedule.
    private void notifyFallbacks(QueuedDelivery failed) {
        for (Delivery fallback : failureRouting.routing.get().fallbackDeliveries(failed.delivery())) {
            QueuedDelivery queued =
                    new QueuedDelivery(fallback, failed.position(), DeliveryProgress.initial(stores.clock.instant()));
            LOG.info(
                    "Notifying {} as a fallback for {}",
                    fallback.target(),
                    failed.delivery().target());
            stores.deliveryLog.note(queued, DeliveryStatus.HERE);
            queue.add(queued);
        }
    }

    /// Postpones a delivery. If the wait is long, it moves to the delivery log.
    void postpone(QueuedDelivery queued, Instant until) {
        QueuedDelivery later = queued.with(queued.progress().postponed(until));
        boolean beyondHorizon = until.isAfter(stores.clock.instant().plus(Outbox.HORIZON));
        if (beyondHorizon && stores.deliveryLog.note(later, DeliveryStatus.ANYWHERE)) {
            done(later);
        } else {
            queue.requeue(later);
        }
    }

    void withhold(QueuedDelivery queued, String reason) {
        LOG.info(
                "Notification suppressed ({}): {} to {}",
                reason,
                queued.delivery().event().subject().kind(),
                queued.delivery().target());
        counters.delivery(queued, "withheld");
        complete(queued.with(queued.progress().abandoned(reason, stores.clock.instant())), DeliveryStatus.WITHHELD);
    }

    /// Includes deliveries that exist only in memory, which would otherwise overtake those in the delivery log.
    private void spillToLog(ReceiverId target) {
        List<QueuedDelivery> waiting = queue.withdraw(target);
        if (stores.deliveryLog.open(List.of(), waiting) && stores.deliveryLog.release(waiting)) {
            waiting.forEach(this::settle);
        } else {
            queue.addAll(waiting);
        }
    }

    void giveUp(QueuedDelivery queued, String reason) {
        if (queued.progress().attempts() <= failureRouting.routing.get().fallbackThreshold(queued.delivery())) {
            notifyFallbacks(queued);
        }
        deadLetter(queued.with(
                queued.progress().abandoned(reason, stores.clock.instant().plus(DEAD_LETTER_RETRY_DELAY))));
    }

    void gone(QueuedDelivery queued, String reply) {
        failureRouting.directory.get().of(queued.delivery().target()).ifPresent(endpoint -> {
            stores.disabled.add(endpoint, stores.clock.instant(), reply);
            stores.deliveryLog.saveDisabledReceivers();
        });
        LOG.warn(
                "Disabled receiver {} because it responded with {}. Change its URL in the subscriptions to re-enable it",
                queued.delivery().target(),
                reply);
        giveUp(queued, "the receiver accepts no further deliveries: " + reply);
    }

    /// Writes the delivery to the dead-letter topic and reports it in an event. Both writes are repeated until both
    /// succeed.
    void deadLetter(QueuedDelivery queued) {
        if (queued.progress().abandoned() == null) {
            notifyFallbacks(queued);
        }
        String reason = Objects.requireNonNullElse(queued.progress().abandoned(), RECEIVER_DISABLED);
        QueuedDelivery abandoned = queued.with(
                queued.progress().abandoned(reason, stores.clock.instant().plus(DEAD_LETTER_RETRY_DELAY)));
        // Emit one event when a receiver is disabled, not one per later delivery. Emit none if the undelivered
        // event was itself about a failed delivery.
        boolean needsEvent = !reason.equals(RECEIVER_DISABLED)
                && !Routing.isAboutDeliveries(abandoned.delivery().event());
        DeadLetterQueue deadLetters = failureRouting.deadLetters;
        if (!deadLetters.store(abandoned, reason)
                || (needsEvent && !deadLetters.publishFailureEvent(abandoned, reason))) {
            queue.requeue(abandoned);
            return;
        }
        LOG.error("Permanently failed to deliver {}", describe(abandoned));
        counters.delivery(abandoned, "dead");
        counters.deadLetters().increment();
        complete(abandoned, DeliveryStatus.DEAD);
    }

    /// Frees the queue slot only once there is space to record the outcome, which applies backpressure to Kafka.
    private void complete(QueuedDelivery queued, DeliveryStatus status) {
        if (queued.delivery().target().followsIncidents()) {
            // Wait for the write: the next message depends on what this receiver has already been sent.
            stores.writer.write(queued, status);
            done(queued);
        } else {
            stores.writer.write(queued, status, () -> settle(queued));
            queue.done(queued);
        }
    }

    private void done(QueuedDelivery queued) {
        settle(queued);
        queue.done(queued);
    }

    private void settle(QueuedDelivery queued) {
        stores.offsetTracker.settled(queued.position(), queued.id());
    }

    private static String describe(QueuedDelivery queued) {
        var last = queued.progress().last();
        return queued.delivery().event().subject().kind() + " of "
                + queued.delivery().event().cluster() + " to "
                + queued.delivery().target() + ", attempt " + queued.progress().attempts() + ": "
                + (queued.progress().abandoned() != null
                        ? queued.progress().abandoned()
                        : last == null ? "" : last.outcome().reply());
    }
}
