package io.pgbaton.notifier.message;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.Term;
import java.util.Locale;

/// A one-line summary that fits a phone's lock screen: the cluster, a label and the event's details.
public record SubjectLine(String text) {

    private static final int MAX_LENGTH = 110;

    public static SubjectLine of(ClusterEvent event) {
        String cluster = "[" + event.cluster().name() + "] ";
        Term term = event.subject().term();
        String termSuffix = term.isAbove(Term.NONE) ? " (term " + term + ")" : "";
        int maxLength = MAX_LENGTH - cluster.length() - termSuffix.length();
        return new SubjectLine(cluster + shortened(label(event) + ": " + description(event), maxLength) + termSuffix);
    }

    /// Returns a short label for the event type, in upper case for errors and critical events.
    private static String label(ClusterEvent event) {
        String label = event.knownKind()
                .map(SubjectLine::labelOf)
                .orElseGet(() -> event.subject().kind().replace('_', ' '));
        if (!event.outcome().successful()) {
            return label + " FAILED";
        }
        boolean severe = event.outcome().severity().compareTo(Severity.ERROR) >= 0;
        return severe ? label.toUpperCase(Locale.ROOT) : label;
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

    /// Returns the event's details, or its type's description if it has none. Line breaks are removed because they
    /// would end an email header.
    private static String description(ClusterEvent event) {
        String details =
                event.outcome().details().replaceAll("\\p{Cntrl}+", " ").strip();
        if (!details.isEmpty()) {
            return details;
        }
        return event.knownKind().map(EventKind::meaning).orElse("no details");
    }

    private static String shortened(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        int space = text.lastIndexOf(' ', maxLength - 1);
        int end = space > maxLength / 2 ? space : maxLength - 1;
        // Do not split a surrogate pair.
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + "…";
    }
}
