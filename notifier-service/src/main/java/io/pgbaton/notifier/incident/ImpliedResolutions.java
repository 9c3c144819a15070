package io.pgbaton.notifier.incident;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Finds the incidents that an event resolves in addition to its own. A message covers one incident, so each gets a
/// synthetic, deterministic resolution event that is not published to Kafka.
public final class ImpliedResolutions {

    private static final Set<EventKind> UNREGISTRATIONS =
            Set.of(EventKind.STANDBY_UNREGISTER, EventKind.WITNESS_UNREGISTER);

    /// After these events the former upstream never reports a reconnect: the standby follows another node or is the
    /// primary.
    private static final Set<EventKind> UPSTREAM_CHANGES = Set.of(
            EventKind.STANDBY_FOLLOW, EventKind.FAILOVER_FOLLOW, EventKind.NODE_REJOIN, EventKind.STANDBY_PROMOTE);

    private ImpliedResolutions() {}

    /// Returns the resolutions. `known` holds the latest incident for each key and may span clusters.
    public static List<Notice> of(ClusterEvent event, EventPosition position, Collection<Incident> known) {
        Optional<Predicate<Incident>> affected = event.knownKind().flatMap(kind -> affectedBy(kind, event));
        if (affected.isEmpty() || !event.outcome().successful()) {
            return List.of();
        }
        return known.stream()
                .filter(incident -> incident.key().cluster().equals(event.cluster()))
                .filter(affected.get())
                .filter(incident -> isResolvedBy(incident, event, position))
                .sorted(Comparator.comparing(Incident::id))
                .map(incident -> Notice.of(incident.event(
                        EventKind.INCIDENT_RESOLVED,
                        id(event, incident),
                        event.at(),
                        incident.key() + " is resolved: " + event.outcome().details(),
                        incident.is(IncidentKind.STANDBY_DETACHED)
                                ? Map.of(Incident.STANDBY, incident.node())
                                : Map.of())))
                .toList();
    }

    /// Selects the incidents of the event's cluster that it resolves. Empty for most events.
    private static Optional<Predicate<Incident>> affectedBy(EventKind kind, ClusterEvent event) {
        if (kind == EventKind.CLUSTER_REMOVED || kind == EventKind.CLUSTER_DETACHED) {
            return Optional.of(_ -> true);
        }
        if (kind == EventKind.PRIMARY_REGISTER) {
            // The registered primary is the only member, so a lost primary or standby may never report again.
            return Optional.of(
                    incident -> incident.is(IncidentKind.NODE_DOWN) || incident.is(IncidentKind.STANDBY_DETACHED));
        }
        String node = IncidentKey.node(event);
        if (node.isEmpty()) {
            return Optional.empty();
        }
        if (UNREGISTRATIONS.contains(kind)) {
            // The monitor resolves the findings of an unregistered node.
            return Optional.of(incident -> incident.node().equals(node) && !incident.is(IncidentKind.FINDING));
        }
        return UPSTREAM_CHANGES.contains(kind)
                ? Optional.of(incident -> incident.node().equals(node) && incident.is(IncidentKind.STANDBY_DETACHED))
                : Optional.empty();
    }

    /// A re-read event resolves the same incidents as the first time, and none that opened later.
    private static boolean isResolvedBy(Incident incident, ClusterEvent event, EventPosition position) {
        return incident.isResolved()
                ? incident.latest().id().equals(id(event, incident))
                : !IncidentRules.isAlreadyApplied(position, incident);
    }

    private static String id(ClusterEvent event, Incident incident) {
        return StableId.of("end_", event.id(), incident.id());
    }
}
