package io.pgbaton.notifier.message;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventFact;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.text.PrintableText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A one-line summary that fits a phone's lock screen: the cluster, a label and the event's details.
public record SubjectLine(String text) {

    /// The limit of Opsgenie, which is the lowest of all receivers.
    private static final int MAX_LENGTH = 130;
    private static final Pattern CLAUSE_END = Pattern.compile("[.;:] |, (?=after|because|so) ?| \\(");

    public static SubjectLine of(ClusterEvent event) {
        String start = "[" + event.cluster().name() + "] " + PrintableText.of(label(event));
        return new SubjectLine(descriptions(event)
                .map(text -> start + ": " + text + suffix(event, text))
                .filter(line -> line.length() <= MAX_LENGTH)
                .findFirst()
                .orElseGet(() -> start + suffix(event, "")));
    }

    /// Names the term, and the node unless the description does.
    private static String suffix(ClusterEvent event, String description) {
        List<String> parts = new ArrayList<>();
        Optional.ofNullable(event.outcome().data().get(EventFact.NODE_NAME.wireName()))
                .or(() -> Optional.ofNullable(event.subject().node()).map(node -> "node " + node))
                .filter(name -> !Pattern.compile("(?<![\\w-])" + Pattern.quote(name) + "(?![\\w-])")
                        .matcher(description)
                        .find())
                .ifPresent(name -> parts.add(PrintableText.shortened(PrintableText.of(name), MAX_LENGTH / 2)));
        if (event.subject().term().isAbove(Term.NONE)) {
            parts.add("term " + event.subject().term());
        }
        return parts.isEmpty() ? "" : " (" + String.join(", ", parts) + ")";
    }

    /// Returns a short label for the event type, in upper case for errors and critical events.
    private static String label(ClusterEvent event) {
        String label = event.knownKind()
                .map(SubjectLine::labelOf)
                .orElseGet(() -> event.subject().kind().replace('_', ' '));
        if (!event.outcome().successful()
                && event.knownKind().filter(SubjectLine::isFailure).isEmpty()) {
            return label + " FAILED";
        }
        boolean severe = event.outcome().severity().compareTo(Severity.ERROR) >= 0;
        return severe ? label.toUpperCase(Locale.ROOT) : label;
    }

    /// Whether the label names a failure, as opposed to an action that can fail.
    private static boolean isFailure(EventKind kind) {
        return switch (kind) {
            case FAILOVER_PROMOTE -> false;
            case REQUEST_REFUSED, ACCESS_DENIED -> true;
            default -> kind.severity().compareTo(Severity.ERROR) >= 0;
        };
    }

    private static String labelOf(EventKind kind) {
        return switch (kind) {
            case FAILOVER_PROMOTE -> "failover";
            case FAILOVER_STARTED -> "primary lost";
            case FAILOVER_REFUSED -> "no failover";
            case FAILOVER_HALTED -> "action required";
            case STANDBY_SWITCHOVER -> "switchover";
            case STANDBY_PROMOTE -> "new primary";
            case DELIVERY_EXHAUSTED -> "delivery failed";
            case ARCHIVE_GAP -> "WAL archiving";
            case UNLOGGED_TABLES_RESET -> "unlogged tables emptied";
            default -> kind.wireName().replace('_', ' ');
        };
    }

    /// Returns ever shorter descriptions: the details, their leading clauses, the finding, and the event type's
    /// meaning. Line breaks are removed because they would end an email header.
    private static Stream<String> descriptions(ClusterEvent event) {
        String details =
                event.outcome().details().replaceAll("\\p{Cntrl}+", " ").strip();
        List<String> all = new ArrayList<>();
        event.knownKind().map(EventKind::meaning).ifPresent(all::add);
        Optional.ofNullable(event.outcome().data().get("finding"))
                .map(PrintableText::of)
                .ifPresent(all::add);
        CLAUSE_END
                .matcher(details)
                .results()
                .takeWhile(end -> end.start() < MAX_LENGTH)
                .map(end -> details.substring(0, end.start()))
                .filter(text -> text.contains(" ") && text.lastIndexOf('(') <= text.lastIndexOf(')'))
                .forEach(all::add);
        all.add(details);
        return all.reversed().stream().filter(text -> !text.isEmpty());
    }
}
