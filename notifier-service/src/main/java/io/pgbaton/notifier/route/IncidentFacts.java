package io.pgbaton.notifier.route;

import io.pgbaton.notifier.incident.Incident;
import java.util.List;
import java.util.Optional;

/// What is known when a delivery is due: the incident it is about as it stands now, the `others` in its cluster
/// that may be its cause, what its target knows of it, and the silences.
public record IncidentFacts(
        Optional<Incident> incident, List<Incident> others, Hearing hearing, List<Silence> silences) {

    public enum Hearing {
        /// It was told that the incident began.
        HEARD,
        /// It wanted to hear that, and was not told.
        MISSED,
        /// It did not ask for that.
        NOT_ASKED,
        /// It would have been told had nobody taken it on.
        SPARED
    }

    public IncidentFacts {
        others = List.copyOf(others);
        silences = List.copyOf(silences);
    }
}
