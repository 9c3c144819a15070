package io.pgbaton.notifier.incidentlog;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceivedRecord;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.ImpliedResolutions;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.IncidentKey;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.IncidentRules;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.InhibitionRules;
import io.pgbaton.notifier.incident.InitialIncidentState;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.route.ClusterLabels;
import io.pgbaton.notifier.route.Routing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Tracks incidents. The table is authoritative, because another instance may have updated a cluster's incidents.
/// During a database outage the tracker works from its cache and saves the changes afterwards.
public final class IncidentTracker {

    private final IncidentTable table;
    private final IncidentRules rules;
    private final BufferedDeliveryLog deliveryLog;
    private final IncidentCache cache = new IncidentCache();

    public IncidentTracker(IncidentTable table, IncidentRules rules, BufferedDeliveryLog deliveryLog) {
        this.table = table;
        this.rules = rules;
        this.deliveryLog = deliveryLog;
    }

    /// The state of an incident and of its cluster's other incidents when a delivery is due. The incident is
    /// `superseded` if the receiver was notified of a later one with the same key, which is still unresolved.
    public record IncidentContext(
            Optional<Incident> incident, List<Incident> others, boolean notified, boolean superseded) {}

    /// An event's effect on its own incident, and the resolutions of other incidents that it implies.
    public record ClassifiedEvent(Notice notice, List<Notice> resolutions) {}

    /// Classifies the events in order. Re-reading an event gives the same result.
    public synchronized List<ClassifiedEvent> read(List<ReceivedRecord> records, ClusterLabels labels, Instant now) {
        Map<ClusterId, EventPosition> firstPositions = new HashMap<>();
        for (ReceivedRecord received : records) {
            received.event().ifPresent(event -> firstPositions.putIfAbsent(event.cluster(), received.position()));
        }
        List<Incident> applied = alreadyApplied(firstPositions, refresh(firstPositions.keySet()));
        List<ClassifiedEvent> classified = new ArrayList<>();
        for (ReceivedRecord received : records) {
            received.event()
                    .ifPresent(event ->
                            classified.add(classify(initialNotice(event, labels), received.position(), applied, now)));
        }
        save();
        return classified;
    }

    /// Returns the stored incidents that may already contain events of a batch, given each cluster's first position
    /// in it. For a batch of new events, this needs no query.
    private List<Incident> alreadyApplied(Map<ClusterId, EventPosition> firstPositions, List<Incident> latest) {
        Map<ClusterId, Long> offsets = new HashMap<>();
        for (Incident incident : latest) {
            EventPosition first = firstPositions.get(incident.key().cluster());
            if (first != null && IncidentRules.isAlreadyApplied(first, incident)) {
                offsets.put(incident.key().cluster(), first.offset());
            }
        }
        try {
            return offsets.isEmpty()
                    ? List.of()
                    : table.changedFrom(Collections.min(offsets.values()), offsets.keySet());
        } catch (DeliveryLogException e) {
            deliveryLog.markUnavailable(e);
            return List.of();
        }
    }

    private ClassifiedEvent classify(
            Notice initialNotice, EventPosition position, List<Incident> applied, Instant now) {
        Notice notice = read(initialNotice, position, applied, now);
        List<Notice> resolutions = new ArrayList<>();
        for (Notice resolution : ImpliedResolutions.of(initialNotice.event(), position, cache.allLatest())) {
            resolutions.add(read(resolution, position, applied, now));
        }
        return new ClassifiedEvent(notice, resolutions);
    }

    /// Attaches the cluster's current labels to an event that may open an incident.
    private static Notice initialNotice(ClusterEvent event, ClusterLabels labels) {
        Notice initialNotice = Notice.of(event);
        return initialNotice.transition() == IncidentTransition.OPENS
                ? initialNotice.withInitialState(InitialIncidentState.of(event, labels.of(event)))
                : initialNotice;
    }

    private Notice read(Notice initialNotice, EventPosition position, List<Incident> applied, Instant now) {
        IncidentRules.Step step =
                rules.apply(initialNotice, cache.at(initialNotice.key(), position, applied), position, now);
        step.incident().ifPresent(cache::putChanged);
        // Without the table an incident may be open but unknown, so paging services must still get the resolution.
        boolean stateUnknown = step.notice().transition() == IncidentTransition.PASSES && !deliveryLog.isAvailable();
        return stateUnknown ? initialNotice : step.notice();
    }

    /// Updates the cache and returns the latest stored incidents of the clusters.
    private List<Incident> refresh(Set<ClusterId> clusters) {
        if (clusters.isEmpty() || !deliveryLog.isAvailable()) {
            return List.of();
        }
        try {
            List<Incident> latest = table.latest(clusters);
            latest.forEach(cache::putStored);
            return latest;
        } catch (DeliveryLogException e) {
            deliveryLog.markUnavailable(e);
            return List.of();
        }
    }

    /// Saves pending changes. If that fails, they are kept for the next call.
    public synchronized void save() {
        if (cache.unsaved().isEmpty() || !deliveryLog.isAvailable()) {
            return;
        }
        try {
            table.save(cache.unsaved());
            cache.markSaved();
        } catch (DeliveryLogException e) {
            deliveryLog.markUnavailable(e);
        }
    }

    /// Returns the context of a delivery. If the database is unavailable, it errs toward notifying, because a
    /// duplicate is better than a missed message.
    public IncidentContext contextOf(Delivery delivery, Instant now) {
        String id = delivery.notice().incident();
        ClusterId cluster = delivery.event().cluster();
        if (deliveryLog.isAvailable()) {
            try {
                IncidentTable.IncidentsForReceiver known = table.forCluster(id, cluster, delivery.target());
                return contextOf(id, known.incidents(), known.notified(), now);
            } catch (DeliveryLogException e) {
                deliveryLog.markUnavailable(e);
            }
        }
        synchronized (this) {
            return contextOf(
                    id,
                    cache.allLatest().stream()
                            .filter(incident -> incident.key().cluster().equals(cluster))
                            .toList(),
                    delivery.notice().transition().isAcknowledgedOrResolved() ? Set.of(id) : Set.of(),
                    now);
        }
    }

    /// A finding may be the only notification that a receiver gets about a problem, because of its severity or
    /// event filter. So only reboots and incidents that the receiver was notified of can inhibit a finding.
    private static IncidentContext contextOf(String id, List<Incident> incidents, Set<String> notified, Instant now) {
        Optional<Incident> subject =
                incidents.stream().filter(incident -> incident.id().equals(id)).findFirst();
        boolean isFinding =
                subject.filter(incident -> incident.is(IncidentKind.FINDING)).isPresent();
        return new IncidentContext(
                subject,
                incidents.stream()
                        .filter(other ->
                                !isFinding || notified.contains(other.id()) || InhibitionRules.isReboot(other, now))
                        .toList(),
                notified.contains(id),
                subject.filter(earlier -> incidents.stream()
                                .anyMatch(other -> notified.contains(other.id()) && other.supersedes(earlier)))
                        .isPresent());
    }

    /// Returns when the first regular receiver of an escalating subscription was notified, or `MAX` if none has
    /// been yet. Returns empty if there are no such deliveries or the database is unavailable.
    public Optional<Instant> firstNotifiedAt(Delivery escalation) {
        if (deliveryLog.isAvailable()) {
            try {
                return table.firstNotifiedAt(
                        escalation.notice().incident(), Routing.baseName(escalation.subscription()));
            } catch (DeliveryLogException e) {
                deliveryLog.markUnavailable(e);
            }
        }
        return Optional.empty();
    }

    /// Whether any instance has an unresolved incident with this key.
    public synchronized boolean isOpen(IncidentKey key) {
        refresh(Set.of(key.cluster()));
        return cache.latest(key).filter(known -> !known.isResolved()).isPresent();
    }

    /// Whether a Kafka outage makes the incident's current state unknown.
    public synchronized boolean isStale(Incident incident, Instant now) {
        return cache.latest(IncidentKey.KAFKA)
                .filter(outage -> InhibitionRules.isStale(incident, outage, now))
                .isPresent();
    }

    /// Whether the incident is too recent to be notified.
    public boolean isInGracePeriod(Incident incident, Instant now) {
        Duration grace = rules.delay(Notice.of(incident.latest()));
        return grace.isPositive() && now.isBefore(incident.timeline().since().plus(grace));
    }

    /// Whether the incident is resolved, according to the events that this instance has read.
    public synchronized boolean isResolved(Notice notice) {
        return cache.latest(notice.key())
                .filter(known -> known.id().equals(notice.incident()) && known.isResolved())
                .isPresent();
    }

    /// Returns the context of every open incident for a receiver, or an empty list if the database is unavailable.
    public List<IncidentContext> open(ReceiverId target, Instant now) {
        if (!deliveryLog.isAvailable()) {
            return List.of();
        }
        try {
            IncidentTable.IncidentsForReceiver known = table.all(target);
            return known.incidents().stream()
                    .collect(Collectors.groupingBy(incident -> incident.key().cluster()))
                    .values()
                    .stream()
                    .flatMap(ofCluster -> ofCluster.stream()
                            .filter(incident -> !incident.isResolved())
                            .map(incident -> contextOf(incident.id(), ofCluster, known.notified(), now)))
                    .toList();
        } catch (DeliveryLogException e) {
            deliveryLog.markUnavailable(e);
            return List.of();
        }
    }

    public void prune(Duration retention, int limit) {
        try {
            if (deliveryLog.isAvailable()) {
                table.prune(retention, limit);
            }
        } catch (DeliveryLogException e) {
            deliveryLog.markUnavailable(e);
        }
    }
}
