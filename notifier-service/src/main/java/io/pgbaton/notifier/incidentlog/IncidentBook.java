package io.pgbaton.notifier.incidentlog;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceivedRecord;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.LogUnavailable;
import io.pgbaton.notifier.incident.Endings;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.IncidentKey;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.IncidentRules;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Outset;
import io.pgbaton.notifier.incident.Turn;
import io.pgbaton.notifier.route.ClusterLabels;
import io.pgbaton.notifier.route.Routing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Tracks incidents. The table is authoritative, because another instance may have updated a cluster's incidents.
/// During a database outage the tracker works from its cache and saves the changes afterwards.
public final class IncidentBook {

    private static final int MOST_REMEMBERED = 10_000;

    private final IncidentTable table;
    private final IncidentRules rules;
    private final BufferedDeliveryLog deliveryLog;
    private final Map<IncidentKey, Incident> unsaved = new HashMap<>();
    private final Map<IncidentKey, Incident> remembered = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<IncidentKey, Incident> eldest) {
            return size() > MOST_REMEMBERED && !unsaved.containsKey(eldest.getKey());
        }
    };

    public IncidentBook(IncidentTable table, IncidentRules rules, BufferedDeliveryLog deliveryLog) {
        this.table = table;
        this.rules = rules;
        this.deliveryLog = deliveryLog;
    }

    /// The state of an incident and of its cluster's other incidents when a delivery is due.
    public record Around(Optional<Incident> incident, List<Incident> others, boolean heard) {}

    /// An event's effect on its own incident, and the resolutions of other incidents that it implies.
    public record Meaning(Notice notice, List<Notice> endings) {}

    /// Classifies the events in order. Re-reading an event gives the same result.
    public synchronized List<Meaning> read(List<ReceivedRecord> records, ClusterLabels labels, Instant now) {
        lookUp(records.stream()
                .flatMap(received -> received.event().stream())
                .map(ClusterEvent::cluster)
                .collect(Collectors.toSet()));
        List<Meaning> meanings = new ArrayList<>();
        for (ReceivedRecord received : records) {
            received.event().ifPresent(event -> meanings.add(meaning(said(event, labels), received.position(), now)));
        }
        save();
        return meanings;
    }

    private Meaning meaning(Notice said, EventPosition position, Instant now) {
        Notice notice = read(said, position, now);
        List<Notice> endings = new ArrayList<>();
        for (Notice ending : Endings.of(said.event(), position, remembered.values())) {
            endings.add(read(ending, position, now));
        }
        return new Meaning(notice, endings);
    }

    /// Attaches the cluster's current labels to an event that may open an incident.
    private static Notice said(ClusterEvent event, ClusterLabels labels) {
        Notice said = Notice.of(event);
        return said.turn() == Turn.OPENS ? said.from(Outset.of(event, labels.of(event))) : said;
    }

    private Notice read(Notice said, EventPosition position, Instant now) {
        IncidentRules.Step step = rules.apply(said, Optional.ofNullable(remembered.get(said.key())), position, now);
        step.incident().ifPresent(incident -> {
            unsaved.put(incident.key(), incident);
            remembered.put(incident.key(), incident);
        });
        // Without the table an incident may be open but unknown, so paging services must still get the resolution.
        boolean blind = step.notice().turn() == Turn.PASSES && !deliveryLog.isAvailable();
        return blind ? said : step.notice();
    }

    private void lookUp(Set<ClusterId> clusters) {
        if (clusters.isEmpty() || !deliveryLog.isAvailable()) {
            return;
        }
        try {
            for (Incident incident : table.latest(clusters)) {
                if (!unsaved.containsKey(incident.key())) {
                    remembered.put(incident.key(), incident);
                }
            }
        } catch (LogUnavailable e) {
            deliveryLog.away(e);
        }
    }

    /// Saves pending changes. If that fails, they are kept for the next call.
    public synchronized void save() {
        if (unsaved.isEmpty() || !deliveryLog.isAvailable()) {
            return;
        }
        try {
            table.save(unsaved.values());
            unsaved.clear();
        } catch (LogUnavailable e) {
            deliveryLog.away(e);
        }
    }

    /// Returns the context of a delivery. If the database is unavailable, it errs toward notifying, because a
    /// duplicate is better than a missed message.
    public Around around(Delivery delivery) {
        String id = delivery.notice().incident();
        ClusterId cluster = delivery.event().cluster();
        if (deliveryLog.isAvailable()) {
            try {
                IncidentTable.Known known = table.around(id, cluster, delivery.target());
                return around(id, known.incidents(), known.heard());
            } catch (LogUnavailable e) {
                deliveryLog.away(e);
            }
        }
        synchronized (this) {
            return around(
                    id,
                    remembered.values().stream()
                            .filter(incident -> incident.key().cluster().equals(cluster))
                            .toList(),
                    delivery.notice().turn().calms() ? Set.of(id) : Set.of());
        }
    }

    /// A finding may be the only notification that a receiver gets about a problem, because of its severity or
    /// event filter. So only incidents that the receiver was notified of can inhibit a finding.
    private static Around around(String id, List<Incident> incidents, Set<String> heard) {
        Optional<Incident> meant =
                incidents.stream().filter(incident -> incident.id().equals(id)).findFirst();
        boolean found =
                meant.filter(incident -> incident.is(IncidentKind.FINDING)).isPresent();
        return new Around(
                meant,
                incidents.stream()
                        .filter(other -> !found || heard.contains(other.id()))
                        .toList(),
                heard.contains(id));
    }

    /// Returns when the first regular receiver of an escalating subscription was notified, or `MAX` if none has
    /// been yet. Returns empty if there are no such deliveries or the database is unavailable.
    public Optional<Instant> toldBefore(Delivery escalation) {
        if (deliveryLog.isAvailable()) {
            try {
                return table.told(escalation.notice().incident(), Routing.plain(escalation.subscription()));
            } catch (LogUnavailable e) {
                deliveryLog.away(e);
            }
        }
        return Optional.empty();
    }

    /// Whether the incident is resolved, according to the events that this instance has read.
    public synchronized boolean isOver(Notice notice) {
        Incident known = remembered.get(notice.key());
        return known != null && known.id().equals(notice.incident()) && known.isOver();
    }

    /// Returns the context of every open incident for a receiver, or an empty list if the database is unavailable.
    public List<Around> open(Target target, int most) {
        if (!deliveryLog.isAvailable()) {
            return List.of();
        }
        try {
            IncidentTable.Known known = table.all(target, most);
            return known.incidents().stream()
                    .collect(Collectors.groupingBy(incident -> incident.key().cluster()))
                    .values()
                    .stream()
                    .flatMap(ofCluster -> ofCluster.stream()
                            .filter(incident -> !incident.isOver())
                            .map(incident -> around(incident.id(), ofCluster, known.heard())))
                    .toList();
        } catch (LogUnavailable e) {
            deliveryLog.away(e);
            return List.of();
        }
    }

    public void prune(Duration kept, int most) {
        try {
            if (deliveryLog.isAvailable()) {
                table.prune(kept, most);
            }
        } catch (LogUnavailable e) {
            deliveryLog.away(e);
        }
    }
}
