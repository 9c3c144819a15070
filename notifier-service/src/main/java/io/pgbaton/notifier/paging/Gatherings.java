package io.pgbaton.notifier.paging;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.Target;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

/// Holds the open [Gathering] of each receiver.
final class Gatherings {

    private final Duration look;
    private final Map<Target, Gathering> open = new HashMap<>();

    /// Creates a collector whose batches keep waiting for `pollInterval` as long as new deliveries arrive.
    Gatherings(Duration look) {
        this.look = look;
    }

    /// Sends a batch and returns the outcomes by delivery ID.
    interface Sender {
        Map<String, AttemptOutcome> send(List<Delivery> together) throws InterruptedException;
    }

    /// Joins the receiver's batch and blocks until its leader has sent it. `incoming` counts the deliveries that
    /// may still join.
    AttemptOutcome join(Delivery delivery, IntSupplier onTheWay, Sender sender) throws InterruptedException {
        Gathering gathering;
        boolean leads;
        synchronized (this) {
            gathering = open.computeIfAbsent(delivery.target(), _ -> new Gathering(look));
            leads = gathering.join(delivery);
        }
        if (leads) {
            try {
                gathering.awaitAll(onTheWay);
                gathering.conclude(sender.send(close(gathering, delivery.target())));
            } finally {
                close(gathering, delivery.target());
                gathering.abandon();
            }
        }
        return gathering.outcome(delivery);
    }

    /// Closes the batch, so that later deliveries start a new one.
    private synchronized List<Delivery> close(Gathering gathering, Target target) {
        open.remove(target, gathering);
        return gathering.members();
    }
}
