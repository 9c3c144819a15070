package io.pgbaton.notifier.grouping;

import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Tracks the resolutions that one receiver was sent in grouped messages.
final class GroupedResolutions {

    private static final int MAX_SIZE = 10_000;

    /// Holds only urgent incidents, which never reopen under the same ID. Replays and one-off events have no
    /// incident ID.
    private final Set<String> resolved = new HashSet<>();

    boolean isResolved(Notice notice) {
        return resolved.contains(notice.incident());
    }

    /// Records that these deliveries were sent.
    void add(List<Delivery> all) {
        if (resolved.size() > MAX_SIZE) {
            resolved.clear();
        }
        all.stream()
                .map(Delivery::notice)
                .filter(notice -> !notice.incident().isEmpty()
                        && notice.transition() == IncidentTransition.RESOLVES
                        && notice.kind().filter(IncidentKind::isUrgent).isPresent())
                .forEach(notice -> resolved.add(notice.incident()));
    }

    /// Returns the effect of these deliveries on the grouped alert, which currently covers the incidents in `open`.
    static IncidentTransition transition(Set<String> open, List<Delivery> all) {
        Set<String> stillOpen = new HashSet<>(open);
        openByIncident(all).forEach((incident, isOpen) -> {
            if (isOpen) {
                stillOpen.add(incident);
            } else {
                stillOpen.remove(incident);
            }
        });
        if (stillOpen.isEmpty()) {
            return open.isEmpty() ? IncidentTransition.PASSES : IncidentTransition.RESOLVES;
        }
        return open.isEmpty() ? IncidentTransition.OPENS : IncidentTransition.UPDATES;
    }

    /// Returns whether each incident is open after these deliveries. Replays without an incident ID are ignored,
    /// because nothing would resolve them.
    static Map<String, Boolean> openByIncident(List<Delivery> all) {
        Map<String, Boolean> openByIncident = new HashMap<>();
        for (Delivery each : all) {
            switch (each.notice().transition()) {
                case OPENS, UPDATES, ESCALATES ->
                    openByIncident.put(each.notice().incident(), true);
                case RESOLVES -> openByIncident.put(each.notice().incident(), false);
                case ACKNOWLEDGES, PASSES -> {}
            }
        }
        openByIncident.remove("");
        return openByIncident;
    }
}
