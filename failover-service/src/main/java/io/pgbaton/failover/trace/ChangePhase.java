package io.pgbaton.failover.trace;

import io.pgbaton.contracts.ClusterEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// One phase of a change of primary, in milliseconds since the old primary was last known to be writable.
public record ChangePhase(String name, long from, long to) {

    /// The phases in order. An event's data contains the end time of each.
    public static final List<String> NAMES = List.of("detected", "frozen", "answered", "decided", "promoted");

    /// Returns the phases that the event contains. Some are missing if the service restarted during the change.
    public static List<ChangePhase> of(ClusterEvent event) {
        List<ChangePhase> phases = new ArrayList<>();
        long before = 0;
        for (String name : NAMES) {
            String end = event.outcome().data().get(name + "_ms");
            if (end != null) {
                long until = Math.max(before, Long.parseLong(end));
                phases.add(new ChangePhase(name, before, until));
                before = until;
            }
        }
        return phases;
    }

    public Duration length() {
        return Duration.ofMillis(to - from);
    }
}
