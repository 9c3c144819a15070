package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.DeliveryStatus;
import io.pgbaton.notifier.delivery.Progress;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.DisabledEndpoints;
import io.pgbaton.notifier.deliverylog.OutcomeWriter;
import io.pgbaton.notifier.endpoint.Endpoint;
import io.pgbaton.notifier.endpoint.EndpointDirectory;
import io.pgbaton.notifier.route.Routing;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the outcome of an attempt. A delivery leaves the queue only when its outcome is recorded or buffered,
/// and a permanently failed one only when it is in the dead-letter topic.
public final class OutcomeRecorder {

    private static final Duration BURY_AGAIN = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(OutcomeRecorder.class);

    private final Stores stores;
    private final DeliveryQueue queue;
    private final Others others;
    private final Counters counters;

    public OutcomeRecorder(Stores stores, DeliveryQueue queue, Others others, Counters counters) {
        this.stores = stores;
        this.queue = queue;
        this.others = others;
        this.counters = counters;
    }

    /// The stores that record outcomes.
    public record Stores(
            BufferedDeliveryLog deliveryLog,
            OutcomeWriter writer,
            DisabledEndpoints disabled,
            OffsetTracker offsetTracker,
            Clock clock) {}

    /// Where failed deliveries go: the dead-letter topic and the fallback receivers in `routing`.
    public record Others(
            DeadLetterQueue deadLetters, Supplier<EndpointDirectory> directory, Supplier<Routing> routing) {}

    /// Whether the delivery needs no further attempt and only has to be dead-lettered.
    boolean isOver(QueuedDelivery queued) {
        return queued.progress().givenUp() != null || isDisabled(queued);
    }

    private boolean isDisabled(QueuedDelivery queued) {
        Optional<Endpoint> endpoint =
                others.directory.get().of(queued.delivery().target());
        return endpoint.isPresent() && stores.disabled.contains(endpoint.get());
    }

    void delivered(QueuedDelivery queued) {
        count(queued);
        end(queued, DeliveryStatus.DELIVERED);
    }

    /// Reserves space for one outcome without blocking. On success the caller must call [#deliveredInReserved].
    boolean reserve() {
        return stores.writer.reserve();
    }

    /// Records a success without blocking. Only for receivers that do not follow incidents.
    void deliveredInReserved(QueuedDelivery queued) {
        stores.writer.writeInReserved(queued, DeliveryStatus.DELIVERED, () -> settle(queued));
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
    void again(QueuedDelivery queued) {
        counters.delivery(queued, "failed");
        Instant now = stores.clock.instant();
        Target target = queued.delivery().target();
        LOG.info("Failed to deliver {}", inWords(queued));
        if (queued.progress().attempts() == others.routing.get().patience(queued.delivery())) {
            tellOthers(queued);
        }
        boolean far = queued.progress().due().isAfter(now.plus(Outbox.HORIZON));
        boolean away = queue.isOpen(target, now);
        if (away) {
            queue.older().note(target);
        }
        boolean recorded = stores.deliveryLog.note(queued, far || away ? DeliveryStatus.ANYWHERE : DeliveryStatus.HERE);
        if (recorded && (far || away)) {
            done(queued);
        } else {
            queue.back(queued);
        }
        if (recorded && away) {
            setAside(target);
        }
    }

    /// Queues deliveries to the fallback receivers under new IDs. The original delivery keeps its retry schedule.
    private void tellOthers(QueuedDelivery failed) {
        for (Delivery instead : others.routing.get().instead(failed.delivery())) {
            QueuedDelivery queued =
                    new QueuedDelivery(instead, failed.position(), Progress.fresh(stores.clock.instant()));
            LOG.info(
                    "Notifying {} as a fallback for {}",
                    instead.target(),
                    failed.delivery().target());
            stores.deliveryLog.note(queued, DeliveryStatus.HERE);
            queue.add(queued);
        }
    }

    /// Postpones a delivery. If the wait is long, it moves to the delivery log.
    void postpone(QueuedDelivery queued, Instant until) {
        QueuedDelivery later = queued.with(queued.progress().postponed(until));
        boolean far = until.isAfter(stores.clock.instant().plus(Outbox.HORIZON));
        if (far && stores.deliveryLog.note(later, DeliveryStatus.ANYWHERE)) {
            done(later);
        } else {
            queue.back(later);
        }
    }

    void withhold(QueuedDelivery queued, String why) {
        LOG.info(
                "Notification suppressed ({}): {} to {}",
                why,
                queued.delivery().event().subject().kind(),
                queued.delivery().target());
        counters.delivery(queued, "withheld");
        end(queued.with(queued.progress().givenUp(why, stores.clock.instant())), DeliveryStatus.WITHHELD);
    }

    /// Includes deliveries that exist only in memory, which would otherwise overtake those in the delivery log.
    private void setAside(Target target) {
        List<QueuedDelivery> waiting = queue.withdraw(target);
        if (stores.deliveryLog.open(List.of(), waiting) && stores.deliveryLog.release(waiting)) {
            waiting.forEach(this::settle);
        } else {
            waiting.forEach(queue::add);
        }
    }

    void giveUp(QueuedDelivery queued, String why) {
        if (queued.progress().attempts() <= others.routing.get().patience(queued.delivery())) {
            tellOthers(queued);
        }
        bury(queued.with(queued.progress().givenUp(why, stores.clock.instant().plus(BURY_AGAIN))));
    }

    void gone(QueuedDelivery queued, String reply) {
        others.directory.get().of(queued.delivery().target()).ifPresent(endpoint -> {
            stores.disabled.add(endpoint, stores.clock.instant(), reply);
            stores.deliveryLog.rememberDisabled();
        });
        LOG.warn(
                "Disabled receiver {} because it responded with {}. Change its URL in the subscriptions to re-enable it",
                queued.delivery().target(),
                reply);
        giveUp(queued, "the receiver accepts no further deliveries: " + reply);
    }

    /// Writes the delivery to the dead-letter topic, retrying indefinitely while Kafka is unavailable.
    void bury(QueuedDelivery queued) {
        boolean known = queued.progress().givenUp() != null;
        String why = known ? String.valueOf(queued.progress().givenUp()) : "the receiver is disabled (410 Gone)";
        if (!known) {
            tellOthers(queued);
        }
        QueuedDelivery over = queued.with(
                queued.progress().givenUp(why, stores.clock.instant().plus(BURY_AGAIN)));
        if (!others.deadLetters.bury(over, why)) {
            queue.back(over);
            return;
        }
        LOG.error("Permanently failed to deliver {}", inWords(over));
        counters.delivery(over, "dead");
        counters.buried().increment();
        // Emit one event when a receiver is disabled, not one per later delivery, and none for a failed report of
        // a failure.
        if (known && !Routing.isAboutDeliveries(over.delivery().event())) {
            others.deadLetters.announce(over, why);
        }
        end(over, DeliveryStatus.DEAD);
    }

    /// Frees the queue slot only once there is space to record the outcome, which applies backpressure to Kafka.
    private void end(QueuedDelivery queued, DeliveryStatus status) {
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

    private static String inWords(QueuedDelivery queued) {
        var last = queued.progress().last();
        return queued.delivery().event().subject().kind() + " of "
                + queued.delivery().event().cluster() + " to "
                + queued.delivery().target() + ", attempt " + queued.progress().attempts() + ": "
                + (queued.progress().givenUp() != null
                        ? queued.progress().givenUp()
                        : last == null ? "" : last.outcome().reply());
    }
}
