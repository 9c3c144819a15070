package io.pgbaton.notifier.incident;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds the incidents that an event resolves in addition to its own. A message covers one incident, so each gets a
/// synthetic, deterministic resolution event that is not published to Kafka.
public final class Endings {

    private static final Set<EventKind> LEAVES = Set.of(EventKind.STANDBY_UNREGISTER, EventKind.WITNESS_UNREGISTER);

    /// After these events the former upstream never reports a reconnect: the standby follows another node or is the
    /// primary.
    private static final Set<EventKind> MOVES_ON = Set.of(
            EventKind.STANDBY_FOLLOW, EventKind.FAILOVER_FOLLOW, EventKind.NODE_REJOIN, EventKind.STANDBY_PROMOTE);

    private Endings() {}

    /// Returns the resolutions. `known` holds the latest incident for each key and may span clusters.
    public static List<Notice> of(ClusterEvent event, EventPosition position, Collection<Incident> known) {
        boolean leaves = event.knownKind().filter(LEAVES::contains).isPresent();
        boolean movesOn = event.knownKind().filter(MOVES_ON::contains).isPresent();
        String node = IncidentKey.node(event);
        if (!(leaves || movesOn) || !event.outcome().successful() || node.isEmpty()) {
            return List.of();
        }
        return known.stream()
                .filter(incident -> incident.key().cluster().equals(event.cluster()))
                // The monitor resolves its own findings.
                .filter(incident ->
                        leaves ? !incident.is(IncidentKind.FINDING) : incident.is(IncidentKind.STANDBY_DETACHED))
                .filter(incident -> incident.node().equals(node) && isEnded(incident, event, position))
                .sorted(Comparator.comparing(Incident::id))
                .map(incident -> Notice.of(incident.event(
                        EventKind.INCIDENT_RESOLVED,
                        id(event, incident),
                        event.at(),
                        incident.key() + " is resolved: " + event.outcome().details(),
                        incident.is(IncidentKind.STANDBY_DETACHED) ? Map.of(Incident.STANDBY, node) : Map.of())))
                .toList();
    }

    /// A re-read event resolves the same incidents as the first time, and none that opened later.
    private static boolean isEnded(Incident incident, ClusterEvent event, EventPosition position) {
        return incident.isOver()
                ? incident.latest().id().equals(id(event, incident))
                : !IncidentRules.isKnown(position, incident);
    }

    private static String id(ClusterEvent event, Incident incident) {
        return StableId.of("end_", event.id(), incident.id());
    }
}
