package io.pgbaton.notifier.dispatch;

import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.incident.IncidentTransition;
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
    private Instant wakeUp = Instant.MAX;
    /// The earliest scheduled timer, or `MAX` if there is none.
    private Instant scheduled = Instant.MAX;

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
    Optional<QueuedDelivery> next(Instant now, Duration holdBack) {
        wakeUp = Instant.MAX;
        if (busy) {
            return Optional.empty();
        }
        Set<String> blockedIncidents = new HashSet<>(0);
        for (QueuedDelivery queued : waiting) {
            String incident = queued.delivery().notice().incident();
            if (!blockedIncidents.contains(incident)) {
                if (queued.isDue(now)) {
                    return Optional.of(queued);
                }
                wakeAt(queued.progress().due());
            }
            boolean failed = queued.progress().attempts() > 0;
            boolean escalates = queued.delivery().notice().transition() == IncidentTransition.ESCALATES;
            if (!incident.isEmpty() && (failed || !escalates)) {
                blockedIncidents.add(incident);
            }
            Instant since = queued.progress().since();
            Instant holdBackEnd = since.plus(holdBack);
            if (failed && !since.isAfter(now) && now.isBefore(holdBackEnd)) {
                wakeAt(holdBackEnd);
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    private void wakeAt(Instant at) {
        wakeUp = at.isBefore(wakeUp) ? at : wakeUp;
    }

    /// Call this after `next` returned empty. Returns the time for which the caller must schedule a timer, or empty
    /// if an earlier timer is already scheduled.
    Optional<Instant> wakeUp() {
        if (!wakeUp.isBefore(scheduled)) {
            return Optional.empty();
        }
        scheduled = wakeUp;
        return Optional.of(wakeUp);
    }

    /// Records that the timer scheduled for `at` has fired.
    void timerFired(Instant at) {
        if (!at.isBefore(scheduled)) {
            scheduled = Instant.MAX;
        }
    }
}
