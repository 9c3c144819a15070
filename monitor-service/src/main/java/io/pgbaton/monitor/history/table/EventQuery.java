package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.monitor.fleet.EventFilter;
import io.pgbaton.sql.Sql;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Translates a filter to a query on `repmgr.events`, newest first. Unused criteria are omitted so that PostgreSQL
/// can choose the best index.
final class EventQuery {

    private static final String SELECT = """
            SELECT event_id, event_timestamp, cluster, event, node_id, term, request, successful, severity,
                   details, data, logged, labels
              FROM repmgr.events
            """;

    /// A cursor event that is not stored yet sorts after all stored events with the same timestamp.
    private static final String BEFORE = """
            (logged, position) < (?, coalesce((SELECT position FROM repmgr.events WHERE event_id = ? AND logged = ?),
                                              9223372036854775807))""";

    private final List<String> conditions = new ArrayList<>();
    private final List<Object> values = new ArrayList<>();

    EventQuery(EventFilter filter) {
        filter.cluster().ifPresent(cluster -> add("cluster = ?", cluster.name()));
        filter.node().ifPresent(node -> add("node_id = ?", node.value()));
        filter.kind().ifPresent(kind -> add("(event = ? OR repmgr_event = ?)", kind, kind));
        filter.visible()
                .ifPresent(seen -> add(
                        "cluster = ANY (?)", seen.stream().map(ClusterId::name).toList()));
        if (!filter.labels().isEmpty()) {
            add("labels @> ?::jsonb", new String(JsonCodec.write(filter.labels()), StandardCharsets.UTF_8));
        }
        if (filter.minSeverity() != Severity.INFO) {
            add(
                    "severity = ANY (?)",
                    Arrays.stream(Severity.values())
                            .filter(severity -> severity.compareTo(filter.minSeverity()) >= 0)
                            .map(Severity::name)
                            .toList());
        }
        if (!filter.includeAudit()) {
            add(
                    "event <> ALL (?)",
                    Arrays.stream(EventKind.values())
                            .filter(EventKind::isAudited)
                            .map(EventKind::wireName)
                            .toList());
        }
        add(filter.window());
    }

    private void add(EventFilter.Window window) {
        if (!window.from().equals(EventFilter.Window.ALL.from())) {
            add("logged >= ?", window.from());
        }
        if (!window.to().equals(EventFilter.Window.ALL.to())) {
            add("logged < ?", window.to());
        }
        window.before().ifPresent(last -> add(BEFORE, last.logged(), last.id(), last.logged()));
    }

    private void add(String condition, Object... parameters) {
        conditions.add(condition);
        values.addAll(Arrays.asList(parameters));
    }

    Sql limitedTo(int rows) {
        String text = SELECT + (conditions.isEmpty() ? "" : " WHERE " + String.join("\n   AND ", conditions))
                + "\n ORDER BY logged DESC, position DESC LIMIT ?";
        return Sql.of(text, Stream.concat(values.stream(), Stream.of(rows)).toArray());
    }
}
