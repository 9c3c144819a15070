package io.pgbaton.notifier.message;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.text.PrintableText;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// The human-readable form of an event: a one-line `title`, a `sentence` that describes it, standard `facts` such
/// as the cluster and time, and the event's `data` in a stable order.
public record EventMessage(String title, String sentence, Map<String, String> facts, Map<String, String> data) {

    private static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter.ofPattern(
                    "EEE d MMM uuuu HH:mm:ss.SSS 'UTC'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    public static EventMessage of(ClusterEvent event) {
        return new EventMessage(
                SubjectLine.of(event).text(),
                sentence(event)
                        + PromotionImpact.of(event).map(impact -> " " + impact).orElse(""),
                facts(event),
                new TreeMap<>(event.outcome().data()));
    }

    /// Maps a severity to the name that Alertmanager, PagerDuty and similar services use.
    public static String level(Severity severity) {
        return switch (severity) {
            case CRITICAL, ERROR, WARNING -> severity.name().toLowerCase(Locale.ROOT);
            case NOTICE, INFO -> "info";
        };
    }

    /// Returns the facts and data, limited in number and length for receivers with size limits. If entries are
    /// omitted, the last one gives their number.
    public Map<String, String> shortened(int maxEntries, int maxLength) {
        Map<String, String> all = new LinkedHashMap<>(facts);
        data.forEach(all::putIfAbsent);
        Map<String, String> shortened = new LinkedHashMap<>();
        int kept = all.size() > maxEntries ? maxEntries - 1 : all.size();
        all.entrySet().stream()
                .limit(kept)
                .forEach(fact -> shortened.put(fact.getKey(), PrintableText.shortened(fact.getValue(), maxLength)));
        if (kept < all.size()) {
            shortened.put("Omitted", all.size() - kept + " more fields");
        }
        return shortened;
    }

    private static String sentence(ClusterEvent event) {
        String details = event.outcome().details().strip();
        String meaning = event.knownKind().map(EventKind::meaning).orElse("");
        if (details.isEmpty()) {
            return meaning.isEmpty() ? event.subject().kind() : capitalize(meaning) + ".";
        }
        // Do not capitalize: the text may start with a node name.
        return details + (details.endsWith(".") ? "" : ".");
    }

    private static Map<String, String> facts(ClusterEvent event) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("Cluster", event.cluster().name());
        if (event.subject().node() != null) {
            facts.put("Node", event.subject().node().toString());
        }
        facts.put("When", TIME_FORMAT.format(event.at()));
        facts.put("Event", event.subject().kind() + (event.outcome().successful() ? "" : " (failed)"));
        facts.put("Severity", event.outcome().severity().name());
        if (event.subject().term().isAbove(Term.NONE)) {
            facts.put("Term", event.subject().term().toString());
        }
        if (event.subject().request() != null) {
            facts.put("Request", event.subject().request().value());
        }
        facts.put("Event id", event.id());
        return facts;
    }

    private static String capitalize(String sentence) {
        return sentence.substring(0, 1).toUpperCase(Locale.ROOT) + sentence.substring(1);
    }
}
