package io.pgbaton.notifier.incident;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Severity;
import java.util.Map;

/// The opening event of an incident, its severity, and the cluster's labels at that time. Receivers identify the
/// alert by these values, so later events do not change them.
public record InitialIncidentState(String event, Severity severity, Map<String, String> labels) {

    public InitialIncidentState {
        labels = Map.copyOf(labels);
    }

    public static InitialIncidentState of(ClusterEvent event, Map<String, String> labels) {
        return new InitialIncidentState(event.id(), event.outcome().severity(), labels);
    }
}
