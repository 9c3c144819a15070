package io.pgbaton.notifier.incident;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An event and what it means for the incident it is about. `incident` is that one's id; empty when it is about
/// none, or when nobody knows what was open. `outset` is null until somebody has looked what that began as.
public record Notice(
        ClusterEvent event,
        Turn turn,
        IncidentKey key,
        String incident,
        @Nullable Outset outset) {

    public Notice(ClusterEvent event, Turn turn, IncidentKey key, String incident) {
        this(event, turn, key, incident, null);
    }

    /// By the event alone, without knowing what is open.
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
            // the node is as down as it was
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

    /// The same event, as what is open has it.
    public Notice as(Turn known, String of) {
        return known == Turn.PASSES ? passing(event) : new Notice(event, known, key, of, outset);
    }

    /// About something that began so.
    public Notice from(Outset known) {
        return new Notice(event, turn, key, incident, known);
    }

    /// With the labels that events about the same thing had: whoever heard by them that it began hears that it
    /// is over, whoever tells it.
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

    /// The incident's, whatever its single events are worth; an event's own when it is about none.
    public Severity severity() {
        if (isFinding()) {
            return outset == null ? event.outcome().severity() : outset.severity();
        }
        return kind().map(IncidentKind::severity).orElse(event.outcome().severity());
    }

    public boolean isFinding() {
        return key.what().equals(IncidentKind.FINDING.wireName());
    }

    /// The cluster's: the same for as long as the incident lasts.
    public Map<String, String> labels() {
        return outset == null ? event.labels() : outset.labels();
    }
}
