package io.pgbaton.notifier.incident;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.Term;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Something that is wrong with a cluster, from when it began to when it is over. `latest` is the last event about it.
public record Incident(String id, IncidentKey key, Status status, Course course, ClusterEvent latest) {

    /// Where the events of an upstream say which standby they mean.
    static final String STANDBY = "standby_node";

    public enum Status {
        OPEN,
        /// Somebody has taken it on.
        ACKNOWLEDGED,
        RESOLVED;

        public String wireName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// `since` it began, when it was `over` last, how many `times` it came, what it began as, and up to
    /// which event all this is known.
    public record Course(Instant since, @Nullable Instant over, int times, Outset outset, EventPosition known) {}

    public boolean isOver() {
        return status == Status.RESOLVED;
    }

    public boolean is(IncidentKind kind) {
        return key.what().equals(kind.wireName());
    }

    /// An event that names it: somebody takes it on, or it is declared over.
    public ClusterEvent event(EventKind kind, String eventId, Instant at, String details, Map<String, String> facts) {
        Map<String, String> data = new HashMap<>(facts);
        data.putAll(key.facts());
        return new ClusterEvent(
                        eventId,
                        at,
                        key.cluster(),
                        new ClusterEvent.Subject(kind.wireName(), null, Term.NONE, null),
                        new ClusterEvent.Outcome(true, kind.severity(), details, data))
                .labelled(latest.labels());
    }

    /// The id of the node that it is about; empty when that is the cluster, or nobody said it.
    String node() {
        return IncidentKind.named(key.what())
                .map(kind -> switch (kind) {
                    case PRIMARY_LOST, NO_SYNCHRONOUS_STANDBY -> "";
                    case NODE_DOWN, SERVER_DEGRADED -> key.part(0);
                    case FINDING -> key.part(1);
                    case STANDBY_DETACHED -> IncidentKey.fact(latest, STANDBY);
                })
                .orElse("");
    }
}
