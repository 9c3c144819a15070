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

/// What becomes of a delivery after an attempt: it leaves the queue only when its end is recorded, or kept to be
/// recorded, and a dead one only when the dead letters have it.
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

    /// Where it is written down that something is done.
    public record Stores(
            BufferedDeliveryLog deliveryLog,
            OutcomeWriter writer,
            DisabledEndpoints disabled,
            OffsetTracker offsetTracker,
            Clock clock) {}

    /// Who hears of it when a receiver does not: the dead letters, and whom `routing` has for that.
    public record Others(
            DeadLetterQueue deadLetters, Supplier<EndpointDirectory> directory, Supplier<Routing> routing) {}

    /// True for a delivery that needs no attempt any more, only an end.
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

    /// Takes the room to write one end down, if there is some now. [#deliveredInReserved] has to follow.
    boolean reserve() {
        return stores.writer.reserve();
    }

    /// For a program, which follows no incidents. Waits for nothing.
    void deliveredInReserved(QueuedDelivery queued) {
        stores.writer.writeInReserved(queued, DeliveryStatus.DELIVERED, () -> settle(queued));
        queue.done(queued);
        count(queued);
    }

    private void count(QueuedDelivery delivered) {
        LOG.debug("delivered {} to {}", delivered.id(), delivered.delivery().target());
        counters.delivery(delivered, "delivered");
        counters.latency(
                delivered, Duration.between(delivered.delivery().event().at(), stores.clock.instant()));
    }

    /// Stays in the queue, unless it waits for so long that the log is the better place, or its receiver is to be
    /// left alone: then all that waits for that one goes there, in order.
    void again(QueuedDelivery queued) {
        counters.delivery(queued, "failed");
        Instant now = stores.clock.instant();
        Target target = queued.delivery().target();
        LOG.info("not delivered: {}", inWords(queued));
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

    /// By another way, and under another id. The first one is tried on.
    private void tellOthers(QueuedDelivery failed) {
        for (Delivery instead : others.routing.get().instead(failed.delivery())) {
            QueuedDelivery queued =
                    new QueuedDelivery(instead, failed.position(), Progress.fresh(stores.clock.instant()));
            LOG.info(
                    "{} is told instead of {}",
                    instead.target(),
                    failed.delivery().target());
            stores.deliveryLog.note(queued, DeliveryStatus.HERE);
            queue.add(queued);
        }
    }

    /// What waits for long does so in the log.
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
                "not told, {}: {} to {}",
                why,
                queued.delivery().event().subject().kind(),
                queued.delivery().target());
        counters.delivery(queued, "withheld");
        end(queued.with(queued.progress().givenUp(why, stores.clock.instant())), DeliveryStatus.WITHHELD);
    }

    /// With what only memory knows: else it would overtake what the log has.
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
                "{} answered {} and gets nothing more until its address in the subscriptions file changes",
                queued.delivery().target(),
                reply);
        giveUp(queued, "the receiver wants nothing more: " + reply);
    }

    /// Into the dead letters; tried again, without end, while the bus is away: it is all that is left to do.
    void bury(QueuedDelivery queued) {
        boolean known = queued.progress().givenUp() != null;
        String why = known ? String.valueOf(queued.progress().givenUp()) : "its endpoint is disabled (410 Gone)";
        if (!known) {
            tellOthers(queued);
        }
        QueuedDelivery over = queued.with(
                queued.progress().givenUp(why, stores.clock.instant().plus(BURY_AGAIN)));
        if (!others.deadLetters.bury(over, why)) {
            queue.back(over);
            return;
        }
        LOG.error("gave up: {}", inWords(over));
        counters.delivery(over, "dead");
        counters.buried().increment();
        // one event when an endpoint goes, not one for each that follows; and none about a failed one of these
        if (known && !Routing.isAboutDeliveries(over.delivery().event())) {
            others.deadLetters.announce(over, why);
        }
        end(over, DeliveryStatus.DEAD);
    }

    /// Its place is free when there is room to write it down: else the bus could bring more than the database
    /// takes.
    private void end(QueuedDelivery queued, DeliveryStatus status) {
        if (queued.delivery().target().followsIncidents()) {
            // what a receiver has heard decides what it hears next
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
