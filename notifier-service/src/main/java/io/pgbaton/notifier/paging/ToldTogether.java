package io.pgbaton.notifier.paging;

import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Turn;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Tracks the resolutions that one receiver was sent in grouped messages.
final class ToldTogether {

    private static final int MOST = 10_000;

    /// Holds only urgent incidents, which never reopen under the same ID. Replays and one-off events have no
    /// incident ID.
    private final Set<String> over = new HashSet<>();

    boolean isOver(Notice notice) {
        return over.contains(notice.incident());
    }

    /// Records that these deliveries were sent.
    void add(List<Delivery> all) {
        if (over.size() > MOST) {
            over.clear();
        }
        all.stream()
                .map(Delivery::notice)
                .filter(notice -> !notice.incident().isEmpty()
                        && notice.turn() == Turn.RESOLVES
                        && notice.kind().filter(IncidentKind::isUrgent).isPresent())
                .forEach(notice -> over.add(notice.incident()));
    }

    /// Returns the effect of these deliveries on the grouped alert, which currently covers the incidents in `open`.
    static Turn turn(Set<String> open, List<Delivery> all) {
        Set<String> then = new HashSet<>(open);
        standing(all).forEach((incident, isOpen) -> {
            if (isOpen) {
                then.add(incident);
            } else {
                then.remove(incident);
            }
        });
        if (then.isEmpty()) {
            return open.isEmpty() ? Turn.PASSES : Turn.RESOLVES;
        }
        return open.isEmpty() ? Turn.OPENS : Turn.UPDATES;
    }

    /// Returns whether each incident is open after these deliveries. Replays without an incident ID are ignored,
    /// because nothing would resolve them.
    static Map<String, Boolean> standing(List<Delivery> all) {
        Map<String, Boolean> standing = new HashMap<>();
        for (Delivery each : all) {
            switch (each.notice().turn()) {
                case OPENS, UPDATES, ESCALATES -> standing.put(each.notice().incident(), true);
                case RESOLVES -> standing.put(each.notice().incident(), false);
                case ACKNOWLEDGES, PASSES -> {}
            }
        }
        standing.remove("");
        return standing;
    }
}
