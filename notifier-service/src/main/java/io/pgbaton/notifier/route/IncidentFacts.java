package io.pgbaton.notifier.route;

import io.pgbaton.notifier.incident.Incident;
import java.util.List;
import java.util.Optional;

/// The inputs for deciding on a due delivery: its incident's current state, the cluster's `others` that may inhibit
/// it, whether the receiver was notified, and the active silences.
public record IncidentFacts(
        Optional<Incident> incident,
        List<Incident> others,
        NotificationState notificationState,
        List<Silence> silences) {

    public enum NotificationState {
        /// The receiver was notified that the incident opened.
        NOTIFIED,
        /// The receiver subscribed to the opening event but was not notified.
        MISSED,
        /// The receiver did not subscribe to the opening event.
        NOT_SUBSCRIBED,
        /// The receiver is an escalation or fallback receiver that was not needed.
        SPARED
    }

    public IncidentFacts {
        others = List.copyOf(others);
        silences = List.copyOf(silences);
    }
}
