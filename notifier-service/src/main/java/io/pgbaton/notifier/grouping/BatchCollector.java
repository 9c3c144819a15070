package io.pgbaton.notifier.grouping;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

/// Holds the open [DeliveryBatch] of each receiver.
final class BatchCollector {

    private final Duration pollInterval;
    private final Map<ReceiverId, DeliveryBatch> open = new HashMap<>();

    /// Creates a collector whose batches keep waiting for `pollInterval` as long as new deliveries arrive.
    BatchCollector(Duration pollInterval) {
        this.pollInterval = pollInterval;
    }

    /// Sends a batch and returns the outcomes by delivery ID.
    interface Sender {
        Map<String, AttemptOutcome> send(List<Delivery> deliveries) throws InterruptedException;
    }

    /// Joins the receiver's batch and blocks until its leader has sent it. `incoming` counts the deliveries that
    /// may still join.
    AttemptOutcome join(Delivery delivery, IntSupplier incoming, Sender sender) throws InterruptedException {
        DeliveryBatch batch;
        boolean isLeader;
        synchronized (this) {
            batch = open.computeIfAbsent(delivery.target(), _ -> new DeliveryBatch(pollInterval));
            isLeader = batch.join(delivery);
        }
        if (isLeader) {
            try {
                batch.awaitAll(incoming);
                batch.complete(sender.send(close(batch, delivery.target())));
            } finally {
                close(batch, delivery.target());
                batch.abandon();
            }
        }
        return batch.outcome(delivery);
    }

    /// Closes the batch, so that later deliveries start a new one.
    private synchronized List<Delivery> close(DeliveryBatch batch, ReceiverId target) {
        open.remove(target, batch);
        return batch.members();
    }
}
