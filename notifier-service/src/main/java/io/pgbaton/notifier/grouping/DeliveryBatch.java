package io.pgbaton.notifier.grouping;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.IntSupplier;

/// Deliveries for one receiver that are due together. Each arrives on its own thread. The first becomes the leader
/// and sends the batch once no more arrive.
final class DeliveryBatch {

    private static final int MAX_POLLS = 50;

    private final Duration pollInterval;
    private final List<Delivery> members = new ArrayList<>();
    private final CompletableFuture<Map<String, AttemptOutcome>> outcomes = new CompletableFuture<>();

    /// Creates a batch that keeps waiting for `pollInterval` as long as new deliveries arrive.
    DeliveryBatch(Duration pollInterval) {
        this.pollInterval = pollInterval;
    }

    /// Adds a delivery and returns true if its thread is the leader.
    synchronized boolean join(Delivery delivery) {
        members.add(delivery);
        return members.size() == 1;
    }

    synchronized List<Delivery> members() {
        return List.copyOf(members);
    }

    /// Waits, for a bounded time, until no delivery is incoming and none has joined since the last poll.
    void awaitAll(IntSupplier incoming) throws InterruptedException {
        int previous = 0;
        for (int polls = 0; polls < MAX_POLLS; polls++) {
            int joined = members().size();
            if (joined == previous && incoming.getAsInt() == 0) {
                return;
            }
            previous = joined;
            Thread.sleep(pollInterval);
        }
    }

    void complete(Map<String, AttemptOutcome> all) {
        outcomes.complete(new HashMap<>(all));
    }

    /// Releases the other threads if the leader failed to send the batch.
    void abandon() {
        outcomes.cancel(false);
    }

    AttemptOutcome outcome(Delivery delivery) throws InterruptedException {
        AttemptOutcome unknown = AttemptOutcome.Failed.because("the batch containing this delivery was not sent");
        try {
            return outcomes.get().getOrDefault(delivery.id(), unknown);
        } catch (ExecutionException | CancellationException e) {
            return unknown;
        }
    }
}
