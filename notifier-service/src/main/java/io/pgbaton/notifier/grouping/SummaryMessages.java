package io.pgbaton.notifier.grouping;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventFact;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.incident.IncidentKey;
import io.pgbaton.notifier.incident.IncidentKind;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.StableId;
import io.pgbaton.notifier.message.EventMessage;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Combines many deliveries for one receiver into a single grouped message or periodic digest.
final class SummaryMessages {

    /// The event type of a grouped message. It is never published to Kafka.
    static final String KIND = IncidentKey.MANY.what();

    /// The event type of a periodic digest.
    static final String PERIOD = "digest";

    /// An event can have at most 100 data fields.
    private static final int MAX_LINES = 99;

    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private SummaryMessages() {}

    /// Builds a grouped message with a deterministic ID. `transition` applies to the alert that all grouped
    /// messages share.
    static Delivery of(List<Delivery> all, IncidentTransition transition, Instant now) {
        Delivery first = all.getFirst();
        String id = StableId.of("many_", all.stream().map(Delivery::id).sorted().toArray(String[]::new));
        Map<String, Set<String>> byDescription = new TreeMap<>();
        all.forEach(each -> byDescription
                .computeIfAbsent(describe(each.notice()), _ -> new TreeSet<>())
                .add(nameIn(each.event())));
        ClusterEvent event = new ClusterEvent(
                id,
                now,
                ClusterId.FLEET,
                new ClusterEvent.Subject(KIND, null, Term.NONE, null),
                new ClusterEvent.Outcome(true, severity(all), sentence(all, byDescription), names(byDescription)));
        return Delivery.of(new Notice(event, transition, IncidentKey.MANY, ""), first.subscription(), first.target());
    }

    /// An announcement is of no use without its time.
    private static String nameIn(ClusterEvent event) {
        String due = event.outcome().data().get(EventFact.DUE.wireName());
        return event.cluster().name() + (due == null ? "" : " (due " + due + ")");
    }

    /// Builds the digest of the period that ends at `end`, with one line per event.
    static Delivery ofPeriod(List<Delivery> all, Instant end) {
        Delivery first = all.getFirst();
        Map<String, Set<String>> byDescription = new TreeMap<>();
        Map<String, String> lines = new TreeMap<>();
        int listed = 0;
        for (Delivery each : all) {
            ClusterEvent event = each.event();
            byDescription
                    .computeIfAbsent(describe(each.notice()), _ -> new TreeSet<>())
                    .add(event.id());
            if (lines.size() < MAX_LINES) {
                listed++;
                String when =
                        TIME_FORMAT.format(event.at()) + " " + event.cluster().name();
                lines.merge(when, EventMessage.of(event).sentence(), (one, other) -> one + " " + other);
            }
        }
        String omitted = listed < all.size() ? " (only the first " + listed + " are listed)" : "";
        String sentence =
                all.size() + (all.size() == 1 ? " event" : " events") + omitted + ": " + counted(byDescription);
        String id =
                StableId.of("digest_", all.stream().map(Delivery::id).sorted().toArray(String[]::new));
        ClusterEvent event = new ClusterEvent(
                id,
                end,
                ClusterId.FLEET,
                new ClusterEvent.Subject(PERIOD, null, Term.NONE, null),
                new ClusterEvent.Outcome(true, severity(all), sentence, lines));
        return Delivery.of(Notice.of(event), first.subscription(), first.target());
    }

    private static String counted(Map<String, Set<String>> byDescription) {
        return byDescription.entrySet().stream()
                .map(each -> each.getKey() + " (" + each.getValue().size() + ")")
                .collect(Collectors.joining("; "));
    }

    private static String describe(Notice notice) {
        String what = notice.kind()
                .map(IncidentKind::description)
                .or(() -> notice.event().knownKind().map(EventKind::meaning))
                .orElse(notice.event().subject().kind());
        return switch (notice.transition()) {
            case RESOLVES -> "resolved: " + what;
            case ACKNOWLEDGES -> "acknowledged: " + what;
            case OPENS, UPDATES, ESCALATES, PASSES -> what;
        };
    }

    private static String sentence(List<Delivery> all, Map<String, Set<String>> byDescription) {
        long clusters =
                all.stream().map(each -> each.event().cluster()).distinct().count();
        return (clusters == 1 ? "1 cluster: " : clusters + " clusters: ") + counted(byDescription);
    }

    private static Map<String, String> names(Map<String, Set<String>> byDescription) {
        return byDescription.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> String.join(", ", each.getValue())));
    }

    private static Severity severity(List<Delivery> all) {
        return all.stream()
                .map(each -> each.event().outcome().severity())
                .max(Severity::compareTo)
                .orElse(Severity.INFO);
    }
}
