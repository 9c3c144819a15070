package io.pgbaton.notifier.incident;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The incidents that an event ends besides the one that it is about. There may be several, and a message is about
/// one: so each is declared over by an event of its own, which is on no bus and the same each time.
public final class Endings {

    private static final Set<EventKind> LEAVES = Set.of(EventKind.STANDBY_UNREGISTER, EventKind.WITNESS_UNREGISTER);

    /// Who missed it will not tell that it is back: it streams from another one now, or is the primary.
    private static final Set<EventKind> MOVES_ON = Set.of(
            EventKind.STANDBY_FOLLOW, EventKind.FAILOVER_FOLLOW, EventKind.NODE_REJOIN, EventKind.STANDBY_PROMOTE);

    private Endings() {}

    /// `known` are the last incidents of their keys, of any clusters; `position` is the event's.
    public static List<Notice> of(ClusterEvent event, EventPosition position, Collection<Incident> known) {
        boolean leaves = event.knownKind().filter(LEAVES::contains).isPresent();
        boolean movesOn = event.knownKind().filter(MOVES_ON::contains).isPresent();
        String node = IncidentKey.node(event);
        if (!(leaves || movesOn) || !event.outcome().successful() || node.isEmpty()) {
            return List.of();
        }
        return known.stream()
                .filter(incident -> incident.key().cluster().equals(event.cluster()))
                // the monitor ends its findings itself
                .filter(incident ->
                        leaves ? !incident.is(IncidentKind.FINDING) : incident.is(IncidentKind.STANDBY_DETACHED))
                .filter(incident -> incident.node().equals(node) && isEnded(incident, event, position))
                .sorted(Comparator.comparing(Incident::id))
                .map(incident -> Notice.of(incident.event(
                        EventKind.INCIDENT_RESOLVED,
                        id(event, incident),
                        event.at(),
                        incident.key() + " is over: " + event.outcome().details(),
                        incident.is(IncidentKind.STANDBY_DETACHED) ? Map.of(Incident.STANDBY, node) : Map.of())))
                .toList();
    }

    /// An event that is read again ends what it ended then, and nothing that came after it.
    private static boolean isEnded(Incident incident, ClusterEvent event, EventPosition position) {
        return incident.isOver()
                ? incident.latest().id().equals(id(event, incident))
                : !IncidentRules.isKnown(position, incident);
    }

    private static String id(ClusterEvent event, Incident incident) {
        return StableId.of("end_", event.id(), incident.id());
    }
}
