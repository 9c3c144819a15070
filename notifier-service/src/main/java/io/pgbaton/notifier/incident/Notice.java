package io.pgbaton.notifier.incident;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An event together with its effect on an incident. `incident` is the incident's ID, or empty if there is none or
/// the open incidents are unknown. `initialState` is null until the incident has been looked up.
public record Notice(
        ClusterEvent event,
        Turn turn,
        IncidentKey key,
        String incident,
        @Nullable Outset outset) {

    public Notice(ClusterEvent event, Turn turn, IncidentKey key, String incident) {
        this(event, turn, key, incident, null);
    }

    /// Classifies an event without considering open incidents.
    public static Notice of(ClusterEvent event) {
        return event.knownKind().map(kind -> of(event, kind)).orElseGet(() -> passing(event));
    }

    private static Notice of(ClusterEvent event, EventKind kind) {
        if (kind == EventKind.INCIDENT_ACKNOWLEDGED) {
            return new Notice(event, Turn.ACKNOWLEDGES, IncidentKey.named(event), "");
        }
        if (kind == EventKind.INCIDENT_RESOLVED) {
            return new Notice(event, Turn.RESOLVES, IncidentKey.named(event), "");
        }
        if (kind == EventKind.FAILOVER_ACKNOWLEDGED) {
            return new Notice(event, Turn.ACKNOWLEDGES, IncidentKey.of(IncidentKind.PRIMARY_LOST, event), "");
        }
        if (kind == EventKind.NODE_REJOIN && !event.outcome().successful()) {
            // A failed rejoin leaves the node down.
            return passing(event);
        }
        return IncidentKind.begunBy(kind)
                .map(begun -> new Notice(event, Turn.OPENS, IncidentKey.of(begun, event), ""))
                .or(() -> IncidentKind.endedBy(kind)
                        .map(ended -> new Notice(event, Turn.RESOLVES, IncidentKey.of(ended, event), "")))
                .orElseGet(() -> passing(event));
    }

    private static Notice passing(ClusterEvent event) {
        return new Notice(event, Turn.PASSES, IncidentKey.passing(event), "");
    }

    /// Returns a copy with the transition and incident ID that the open incidents imply.
    public Notice as(Turn known, String of) {
        return known == Turn.PASSES ? passing(event) : new Notice(event, known, key, of, outset);
    }

    /// Returns a copy with the incident's initial state.
    public Notice from(Outset known) {
        return new Notice(event, turn, key, incident, known);
    }

    /// Adds the labels of the incident's earlier events, so that a route that matched the alert also matches its
    /// resolution, whichever component emits it.
    Notice labelled(Map<String, String> before) {
        if (event.labels().entrySet().containsAll(before.entrySet())) {
            return this;
        }
        Map<String, String> labels = new HashMap<>(before);
        labels.putAll(event.labels());
        return new Notice(event.labelled(labels), turn, key, incident, outset);
    }

    public Optional<IncidentKind> kind() {
        return IncidentKind.named(key.what());
    }

    /// Returns the incident's severity, or the event's own if it has no incident.
    public Severity severity() {
        if (isFinding()) {
            return outset == null ? event.outcome().severity() : outset.severity();
        }
        return kind().map(IncidentKind::severity).orElse(event.outcome().severity());
    }

    public boolean isFinding() {
        return key.what().equals(IncidentKind.FINDING.wireName());
    }

    /// Returns the cluster's labels, which are fixed for the duration of an incident.
    public Map<String, String> labels() {
        return outset == null ? event.labels() : outset.labels();
    }
}
