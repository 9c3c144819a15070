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

/// The incidents as this instance knows them. The table counts, since another instance may have led a cluster's
/// incidents on; while it is away, what was known last goes on in memory and is written down afterwards.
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

    /// What is known about an incident when a delivery is due.
    public record Around(Optional<Incident> incident, List<Incident> others, boolean heard) {}

    /// What an event means for the incident that it is about, and the ends of others that come with it.
    public record Meaning(Notice notice, List<Notice> endings) {}

    /// What each event turns out to mean, in their order; the same again when it is read again.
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

    /// What may open an incident brings the labels that it is to keep.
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
        // without the table nobody knows that nothing was open: whoever keeps an alert has to hear that it is over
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

    /// Writes down what is not yet; what cannot be is kept.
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

    /// Without the table everybody is taken to have heard of everything: better told twice than never.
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

    /// A finding may be all that somebody hears of a matter, since it is worse or since he asked for findings only:
    /// so nothing explains it but what he was told of.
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

    /// When the first of those was told who are told before an escalation; `MAX`: none of them was yet. Empty
    /// when there are none, or nobody knows.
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

    /// Whether the incident is over by now, as far as this instance has read.
    public synchronized boolean isOver(Notice notice) {
        Incident known = remembered.get(notice.key());
        return known != null && known.id().equals(notice.incident()) && known.isOver();
    }

    /// All that is open in the fleet, as it stands for a target; nothing while the table is away.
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
