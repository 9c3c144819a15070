package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Selects the newest `limit` matching events. `kind` may be a pgbaton or repmgr event name, and an event must have
/// all of `labels`.
///
/// @param visible the clusters that the caller may view; empty for all clusters and fleet-wide events
/// @param includeAudit whether audit events match
public record EventFilter(
        Optional<ClusterId> cluster,
        Optional<NodeId> node,
        Optional<String> kind,
        int limit,
        Optional<Set<ClusterId>> visible,
        Map<String, String> labels,
        Severity minSeverity,
        Window window,
        boolean includeAudit) {

    /// A range of Kafka timestamps from `from` (inclusive) to `to` (exclusive). `before` is the last event of the
    /// previous page.
    public record Window(Instant from, Instant to, Optional<Cursor> before) {

        public static final Window ALL =
                new Window(Instant.EPOCH, Instant.parse("9999-12-31T00:00:00Z"), Optional.empty());
    }

    /// An event's position: its Kafka timestamp, and its ID to distinguish events with the same timestamp.
    public record Cursor(Instant logged, String id) {

        private static final Pattern CURSOR = Pattern.compile("(\\d{1,14})~([A-Za-z0-9._:-]{1,100})");

        public static Cursor of(ClusterEvent event) {
            return new Cursor(event.order(), event.id());
        }

        /// Returns empty if the cursor is malformed.
        public static Optional<Cursor> parse(String cursor) {
            Matcher parts = CURSOR.matcher(cursor);
            return parts.matches()
                    ? Optional.of(new Cursor(Instant.ofEpochMilli(Long.parseLong(parts.group(1))), parts.group(2)))
                    : Optional.empty();
        }

        public String cursor() {
            return logged.toEpochMilli() + "~" + id;
        }
    }

    public EventFilter(
            Optional<ClusterId> cluster,
            Optional<NodeId> node,
            Optional<String> kind,
            int limit,
            Optional<Set<ClusterId>> visible,
            Map<String, String> labels) {
        this(cluster, node, kind, limit, visible, labels, Severity.INFO, Window.ALL, true);
    }

    public EventFilter(Optional<ClusterId> cluster, Optional<NodeId> node, Optional<String> kind, int limit) {
        this(cluster, node, kind, limit, Optional.empty(), Map.of());
    }

    public boolean matches(ClusterEvent event) {
        return cluster.map(event.cluster()::equals).orElse(true)
                && visible.map(seen -> seen.contains(event.cluster())).orElse(true)
                && event.labels().entrySet().containsAll(labels.entrySet())
                && event.outcome().severity().compareTo(minSeverity) >= 0
                && isWithin(event.order())
                && (includeAudit || !isAuditEvent(event))
                && node.map(wanted -> wanted.equals(event.subject().node())).orElse(true)
                && kind.map(wanted -> isNamed(event, wanted)).orElse(true);
    }

    private static boolean isAuditEvent(ClusterEvent event) {
        return event.knownKind().filter(known -> known.isAudited()).isPresent();
    }

    /// Excludes events with the same timestamp as the cursor, because only the history database knows their order.
    private boolean isWithin(Instant logged) {
        return !logged.isBefore(window.from())
                && logged.isBefore(window.to())
                && window.before().map(last -> logged.isBefore(last.logged())).orElse(true);
    }

    private static boolean isNamed(ClusterEvent event, String wanted) {
        return wanted.equals(event.subject().kind())
                || event.knownKind()
                        .filter(known -> known.repmgrName().equals(wanted))
                        .isPresent();
    }
}
