package io.pgbaton.notifier.incident;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Term;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A problem in a cluster, tracked from its start to its resolution. `latest` is the most recent event about it.
public record Incident(String id, IncidentKey key, Status status, Timeline timeline, ClusterEvent latest) {

    /// The data field in which an upstream's event identifies the standby.
    static final String STANDBY = "standby_node";

    public enum Status {
        OPEN,
        ACKNOWLEDGED,
        RESOLVED;

        public String wireName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// When the incident started and was last resolved, how often it occurred, its initial state, and the position
    /// of the last event applied to it.
    public record Timeline(
            Instant since,
            @Nullable Instant resolvedAt,
            int occurrences,
            InitialIncidentState initialState,
            EventPosition lastPosition) {}

    public boolean isResolved() {
        return status == Status.RESOLVED;
    }

    /// Whether this incident is an unresolved recurrence of the resolved incident `earlier`.
    public boolean supersedes(Incident earlier) {
        return key.equals(earlier.key)
                && earlier.isResolved()
                && !isResolved()
                && !timeline.since().isBefore(earlier.timeline.since());
    }

    public boolean is(IncidentKind kind) {
        return key.what().equals(kind.wireName());
    }

    /// Creates an acknowledgment or resolution event that references this incident.
    public ClusterEvent event(EventKind kind, String eventId, Instant at, String details, Map<String, String> facts) {
        Map<String, String> data = new HashMap<>(facts);
        data.putAll(key.toEventData());
        Optional.ofNullable(latest.outcome().data().get("node_name")).ifPresent(name -> data.put("node_name", name));
        return new ClusterEvent(
                        eventId,
                        at,
                        key.cluster(),
                        new ClusterEvent.Subject(kind.wireName(), null, Term.NONE, null),
                        new ClusterEvent.Outcome(true, kind.severity(), details, data))
                .labelled(latest.labels());
    }

    /// Returns the ID of the affected node, or an empty string if the incident is cluster-wide or the node is
    /// unknown.
    String node() {
        return IncidentKind.named(key.what())
                .map(kind -> switch (kind) {
                    case PRIMARY_LOST, NO_SYNCHRONOUS_STANDBY, KAFKA_UNREACHABLE -> "";
                    case NODE_DOWN, SERVER_DEGRADED -> key.segment(0);
                    case FINDING -> key.segment(1);
                    case STANDBY_DETACHED -> IncidentKey.dataField(latest, STANDBY);
                })
                .orElse("");
    }
}
