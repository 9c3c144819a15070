package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.incident.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The deliveries for one cluster and receiver. They are sent one at a time, in event order.
final class Lane {

    private static final Comparator<QueuedDelivery> IN_ORDER = Comparator.<QueuedDelivery>comparingLong(
                    queued -> queued.position().offset())
            .thenComparing(QueuedDelivery::id);

    private final TreeSet<QueuedDelivery> waiting = new TreeSet<>(IN_ORDER);
    private boolean busy;
    /// When to examine the lane again if nothing changes earlier.
    private Instant alarm = Instant.MAX;
    /// The earliest scheduled timer, or `MAX` if there is none.
    private Instant set = Instant.MAX;

    void add(QueuedDelivery queued) {
        waiting.add(queued);
    }

    void remove(QueuedDelivery queued) {
        waiting.remove(queued);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void busy(boolean now) {
        busy = now;
    }

    /// Returns the first delivery that may be attempted. A failed delivery blocks all later ones for `holdBack`,
    /// and later ones of the same incident until it completes, so a resolution never overtakes the alert. A
    /// postponed delivery blocks only its own incident, even if it failed earlier. An escalation that is not due
    /// blocks nothing.
    Optional<QueuedDelivery> next(Instant now, Duration patience) {
        alarm = Instant.MAX;
        if (busy) {
            return Optional.empty();
        }
        Set<String> passed = new HashSet<>(0);
        for (QueuedDelivery queued : waiting) {
            String incident = queued.delivery().notice().incident();
            if (!passed.contains(incident)) {
                if (queued.isDue(now)) {
                    return Optional.of(queued);
                }
                wakeAt(queued.progress().due());
            }
            boolean failed = queued.progress().attempts() > 0;
            boolean escalates = queued.delivery().notice().turn() == Turn.ESCALATES;
            if (!incident.isEmpty() && (failed || !escalates)) {
                passed.add(incident);
            }
            Instant since = queued.progress().since();
            Instant over = since.plus(patience);
            if (failed && !since.isAfter(now) && now.isBefore(over)) {
                wakeAt(over);
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    private void wakeAt(Instant at) {
        alarm = at.isBefore(alarm) ? at : alarm;
    }

    /// Call this after `next` returned empty. Returns the time for which the caller must schedule a timer, or empty
    /// if an earlier timer is already scheduled.
    Optional<Instant> alarm() {
        if (!alarm.isBefore(set)) {
            return Optional.empty();
        }
        set = alarm;
        return Optional.of(alarm);
    }

    /// Records that the timer scheduled for `at` has fired.
    void rang(Instant at) {
        if (!at.isBefore(set)) {
            set = Instant.MAX;
        }
    }
}
