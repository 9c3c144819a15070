package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.monitor.fleet.EventFilter;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Translates a filter to a query on `repmgr.events`, newest first. Unused criteria are omitted so that PostgreSQL
/// can choose the best index.
public final class EventQuery {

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

    public EventQuery(EventFilter filter) {
        filter.cluster().ifPresent(cluster -> add("cluster = ?", cluster.name()));
        filter.node().ifPresent(node -> add("node_id = ?", node.value()));
        filter.kind().ifPresent(kind -> add("(event = ? OR repmgr_event = ?)", kind, kind));
        filter.visible()
                .ifPresent(seen -> add("cluster = ANY (?)", (Object)
                        seen.stream().map(ClusterId::name).toArray(String[]::new)));
        if (!filter.labels().isEmpty()) {
            add("labels @> ?::jsonb", new String(JsonCodec.write(filter.labels()), StandardCharsets.UTF_8));
        }
        if (filter.minSeverity() != Severity.INFO) {
            add("severity = ANY (?)", (Object) Arrays.stream(Severity.values())
                    .filter(severity -> severity.compareTo(filter.minSeverity()) >= 0)
                    .map(Severity::name)
                    .toArray(String[]::new));
        }
        if (!filter.includeAudit()) {
            add("event <> ALL (?)", (Object) Arrays.stream(EventKind.values())
                    .filter(EventKind::isAudited)
                    .map(EventKind::wireName)
                    .toArray(String[]::new));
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

    public String sql() {
        return SELECT + (conditions.isEmpty() ? "" : " WHERE " + String.join("\n   AND ", conditions))
                + "\n ORDER BY logged DESC, position DESC LIMIT ?";
    }

    /// Binds the parameters and the row limit.
    public void bind(PreparedStatement query, int limit) throws SQLException {
        int next = 1;
        for (Object value : values) {
            switch (value) {
                case Instant time -> query.setObject(next, time.atOffset(ZoneOffset.UTC));
                case String[] names ->
                    query.setArray(next, query.getConnection().createArrayOf("text", names));
                default -> query.setObject(next, value);
            }
            next++;
        }
        query.setInt(next, limit);
    }
}
