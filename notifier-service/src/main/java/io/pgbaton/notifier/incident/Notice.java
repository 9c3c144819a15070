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
        IncidentTransition transition,
        IncidentKey key,
        String incident,
        @Nullable InitialIncidentState initialState) {

    public Notice(ClusterEvent event, IncidentTransition transition, IncidentKey key, String incident) {
        this(event, transition, key, incident, null);
    }

    /// Classifies an event without considering open incidents.
    public static Notice of(ClusterEvent event) {
        return event.knownKind().map(kind -> of(event, kind)).orElseGet(() -> oneOff(event));
    }

    private static Notice of(ClusterEvent event, EventKind kind) {
        if (kind == EventKind.INCIDENT_ACKNOWLEDGED) {
            return new Notice(event, IncidentTransition.ACKNOWLEDGES, IncidentKey.named(event), "");
        }
        if (kind == EventKind.INCIDENT_RESOLVED) {
            return new Notice(event, IncidentTransition.RESOLVES, IncidentKey.named(event), "");
        }
        if (kind == EventKind.FAILOVER_ACKNOWLEDGED) {
            return new Notice(
                    event, IncidentTransition.ACKNOWLEDGES, IncidentKey.of(IncidentKind.PRIMARY_LOST, event), "");
        }
        if (kind == EventKind.NODE_REJOIN && !event.outcome().successful()) {
            // A failed rejoin leaves the node down.
            return oneOff(event);
        }
        return IncidentKind.openedBy(kind)
                .map(opened -> new Notice(event, IncidentTransition.OPENS, IncidentKey.of(opened, event), ""))
                .or(() -> IncidentKind.resolvedBy(kind)
                        .map(resolved ->
                                new Notice(event, IncidentTransition.RESOLVES, IncidentKey.of(resolved, event), "")))
                .orElseGet(() -> oneOff(event));
    }

    private static Notice oneOff(ClusterEvent event) {
        return new Notice(event, IncidentTransition.PASSES, IncidentKey.ofOneOffEvent(event), "");
    }

    /// Returns a copy with the transition and incident ID that the open incidents imply.
    public Notice withTransition(IncidentTransition known, String of) {
        return known == IncidentTransition.PASSES ? oneOff(event) : new Notice(event, known, key, of, initialState);
    }

    /// Returns a copy with the incident's initial state.
    public Notice withInitialState(InitialIncidentState known) {
        return new Notice(event, transition, key, incident, known);
    }

    /// Adds the labels of the incident's earlier events, so that a route that matched the alert also matches its
    /// resolution, whichever component emits it.
    Notice withLabels(Map<String, String> before) {
        if (event.labels().entrySet().containsAll(before.entrySet())) {
            return this;
        }
        Map<String, String> labels = new HashMap<>(before);
        labels.putAll(event.labels());
        return new Notice(event.labelled(labels), transition, key, incident, initialState);
    }

    public Optional<IncidentKind> kind() {
        return IncidentKind.named(key.what());
    }

    /// Returns the incident's severity, or the event's own if it has no incident.
    public Severity severity() {
        if (isFinding()) {
            return initialState == null ? event.outcome().severity() : initialState.severity();
        }
        return kind().map(IncidentKind::severity).orElse(event.outcome().severity());
    }

    public boolean isFinding() {
        return key.what().equals(IncidentKind.FINDING.wireName());
    }

    /// Returns the cluster's labels, which are fixed for the duration of an incident.
    public Map<String, String> labels() {
        return initialState == null ? event.labels() : initialState.labels();
    }
}
