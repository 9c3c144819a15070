package io.pgbaton.notifier.incident;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Severity;
import java.util.Map;

/// What an incident began as: by which `event`, how bad that was, and which `labels` its cluster had then.
/// Receivers know it again by these, so they stay whatever later events say.
public record Outset(String event, Severity severity, Map<String, String> labels) {

    public Outset {
        labels = Map.copyOf(labels);
    }

    public static Outset of(ClusterEvent event, Map<String, String> labels) {
        return new Outset(event.id(), event.outcome().severity(), labels);
    }
}
