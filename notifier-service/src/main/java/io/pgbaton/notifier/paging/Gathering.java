package io.pgbaton.notifier.paging;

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
final class Gathering {

    private static final int MOST_LOOKS = 50;

    private final Duration look;
    private final List<Delivery> members = new ArrayList<>();
    private final CompletableFuture<Map<String, AttemptOutcome>> outcomes = new CompletableFuture<>();

    /// Creates a batch that keeps waiting for `pollInterval` as long as new deliveries arrive.
    Gathering(Duration look) {
        this.look = look;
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
    void awaitAll(IntSupplier onTheWay) throws InterruptedException {
        int known = 0;
        for (int looks = 0; looks < MOST_LOOKS; looks++) {
            int joined = members().size();
            if (joined == known && onTheWay.getAsInt() == 0) {
                return;
            }
            known = joined;
            Thread.sleep(look);
        }
    }

    void conclude(Map<String, AttemptOutcome> all) {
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
