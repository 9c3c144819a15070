package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.delivery.Target;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// Tracks receivers that may have older deliveries waiting in the delivery log. New deliveries must not overtake
/// those.
final class OlderInLog {

    private final AtomicLong notes = new AtomicLong();
    private final Map<Target, Long> targets = new ConcurrentHashMap<>();

    /// Marks a receiver. Call this before moving any of its deliveries to the delivery log.
    void note(Target target) {
        targets.put(target, notes.incrementAndGet());
    }

    boolean has(Target target) {
        return targets.containsKey(target);
    }

    /// Returns a snapshot to pass to [#fetched].
    Map<Target, Long> known() {
        return Map.copyOf(targets);
    }

    /// Unmarks the receivers whose backlog has been loaded, except those that were `skipped` or marked again after
    /// the snapshot.
    void fetched(Map<Target, Long> known, Set<Target> left) {
        known.forEach((target, note) -> {
            if (!left.contains(target)) {
                targets.remove(target, note);
            }
        });
    }
}
