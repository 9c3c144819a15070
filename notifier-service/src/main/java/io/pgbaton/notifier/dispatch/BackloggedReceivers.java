package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.delivery.ReceiverId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// Tracks receivers that may have older deliveries waiting in the delivery log. New deliveries must not overtake
/// those.
final class BackloggedReceivers {

    private final AtomicLong sequence = new AtomicLong();
    private final Map<ReceiverId, Long> targets = new ConcurrentHashMap<>();

    /// Marks a receiver. Call this before moving any of its deliveries to the delivery log.
    void mark(ReceiverId target) {
        targets.put(target, sequence.incrementAndGet());
    }

    boolean has(ReceiverId target) {
        return targets.containsKey(target);
    }

    /// Returns a snapshot to pass to [#fetched].
    Map<ReceiverId, Long> snapshot() {
        return Map.copyOf(targets);
    }

    /// Unmarks the receivers whose backlog has been loaded, except those that were `skipped` or marked again after
    /// the snapshot.
    void fetched(Map<ReceiverId, Long> snapshot, Set<ReceiverId> skipped) {
        snapshot.forEach((target, mark) -> {
            if (!skipped.contains(target)) {
                targets.remove(target, mark);
            }
        });
    }
}
