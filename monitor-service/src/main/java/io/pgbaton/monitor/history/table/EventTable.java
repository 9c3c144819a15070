package io.pgbaton.monitor.history.table;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.monitor.fleet.EventFilter;
import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads and writes `repmgr.events`, which stores each event once, including types that this version does not know.
public final class EventTable {

    private static final ObjectMapper JSON = JsonCodec.mapper();
    private static final TypeReference<Map<String, String>> DATA = new TypeReference<>() {};
    private static final int WHOLE_CLUSTER = 0;

    private EventTable() {}

    /// Inserts a batch in order with one statement, skipping events whose ID is already stored.
    public static long write(Connection connection, List<ClusterEvent> events) throws SQLException {
        String sql = """
                INSERT INTO repmgr.events (cluster, node_id, event, successful, event_timestamp, details,
                                           event_id, repmgr_event, severity, term, request, data, logged, labels)
                SELECT cluster, node_id, event, successful, event_timestamp, details,
                       event_id, repmgr_event, severity, term, request, data, logged, labels
                  FROM unnest(?::text[], ?::int[], ?::text[], ?::bool[], ?::timestamptz[], ?::text[],
                                     ?::text[], ?::text[], ?::text[], ?::bigint[], ?::text[], ?::jsonb[],
                                     ?::timestamptz[], ?::jsonb[])
                       WITH ORDINALITY AS told (cluster, node_id, event, successful, event_timestamp, details,
                                                event_id, repmgr_event, severity, term, request, data, logged, labels, place)
                 WHERE NOT EXISTS (SELECT FROM repmgr.events AS known WHERE known.event_id = told.event_id)
                 ORDER BY place
                ON CONFLICT DO NOTHING
                """;
        Map<String, ClusterEvent> distinct = new LinkedHashMap<>();
        events.forEach(event -> distinct.putIfAbsent(event.id(), event));
        Collection<ClusterEvent> rows = distinct.values();
        Sql insert = Sql.of(
                sql,
                Sql.array("text", rows, event -> event.cluster().name()),
                Sql.array("int4", rows, event -> nodeNumber(event.subject().node())),
                Sql.array("text", rows, event -> stripNul(event.subject().kind())),
                Sql.array("bool", rows, event -> event.outcome().successful()),
                Sql.array("timestamptz", rows, event -> event.at().toString()),
                Sql.array("text", rows, event -> stripNul(event.outcome().details())),
                Sql.array("text", rows, event -> stripNul(event.id())),
                Sql.array(
                        "text",
                        rows,
                        event -> event.knownKind().map(EventKind::repmgrName).orElse("")),
                Sql.array("text", rows, event -> event.outcome().severity().name()),
                Sql.array("int8", rows, event -> event.subject().term().value()),
                Sql.array(
                        "text",
                        rows,
                        event -> Optional.ofNullable(event.subject().request())
                                .map(RequestId::value)
                                .orElse(null)),
                Sql.array("jsonb", rows, event -> json(event.outcome().data())),
                Sql.array("timestamptz", rows, event -> event.order().toString()),
                Sql.array("jsonb", rows, event -> json(event.labels())));
        return insert.update(connection);
    }

    /// Returns a full page whenever enough events exist, even if some rows are invalid. Callers treat a short page
    /// as the last one.
    public static List<ClusterEvent> read(Connection connection, EventFilter filter) throws SQLException {
        EventQuery eventQuery = new EventQuery(filter);
        for (int rowLimit = filter.limit(); ; rowLimit *= 2) {
            List<Optional<ClusterEvent>> rows = eventQuery.limitedTo(rowLimit).list(connection, EventTable::event);
            List<ClusterEvent> events = rows.stream()
                    .flatMap(Optional::stream)
                    .limit(filter.limit())
                    .toList();
            if (events.size() == filter.limit() || rows.size() < rowLimit) {
                return events;
            }
        }
    }

    /// Returns the newest event of each kind that was logged after the given time of its cluster. Events with an
    /// obstacle count as a separate kind.
    public static List<ClusterEvent> newestOfEachKind(Connection connection, Map<ClusterId, Instant> after)
            throws SQLException {
        String sql = """
                SELECT newest.*
                  FROM unnest(?::text[], ?::timestamptz[]) AS wanted (cluster, after),
                       LATERAL (SELECT DISTINCT ON (event, data -> 'obstacle' IS NULL) *
                                  FROM repmgr.events
                                 WHERE cluster = wanted.cluster AND logged > wanted.after
                                 ORDER BY event, data -> 'obstacle' IS NULL, logged DESC, position DESC) AS newest
                 ORDER BY logged, position
                """;
        return Sql.of(
                        sql,
                        Sql.array(
                                "text",
                                after.entrySet(),
                                entry -> entry.getKey().name()),
                        Sql.array(
                                "timestamptz",
                                after.entrySet(),
                                entry -> entry.getValue().toString()))
                .listPresent(connection, EventTable::event);
    }

    /// Returns empty for an invalid row, such as one inserted manually or by an earlier version that did not
    /// validate IDs.
    private static Optional<ClusterEvent> event(ResultSet row) throws SQLException {
        try {
            return Optional.of(readEvent(row));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static ClusterEvent readEvent(ResultSet row) throws SQLException {
        int node = row.getInt("node_id");
        String request = row.getString("request");
        ClusterEvent.Subject subject = new ClusterEvent.Subject(
                row.getString("event"),
                node == WHOLE_CLUSTER ? null : new NodeId(node),
                new Term(row.getLong("term")),
                request == null ? null : new RequestId(request));
        ClusterEvent.Outcome outcome = new ClusterEvent.Outcome(
                row.getBoolean("successful"),
                Severity.valueOf(row.getString("severity")),
                Objects.requireNonNullElse(row.getString("details"), ""),
                data(row.getString("data")));
        return new ClusterEvent(
                row.getString("event_id"),
                Sql.instant(row, "event_timestamp"),
                new ClusterId(row.getString("cluster")),
                subject,
                outcome,
                Sql.instant(row, "logged"),
                data(row.getString("labels")));
    }

    private static int nodeNumber(@Nullable NodeId node) {
        return node == null ? WHOLE_CLUSTER : node.value();
    }

    private static String json(Map<String, String> data) {
        try {
            return stripNul(JSON.writeValueAsString(data).replace("\\u0000", ""));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Failed to serialize event data", e);
        }
    }

    private static Map<String, String> data(String json) throws SQLException {
        try {
            return JSON.readValue(json, DATA);
        } catch (JsonProcessingException e) {
            throw new SQLException("repmgr.events.data is not a map of strings: " + e.getOriginalMessage(), e);
        }
    }

    /// PostgreSQL's `text` type cannot store NUL characters.
    private static String stripNul(String text) {
        return text.indexOf('\0') < 0 ? text : text.replace("\0", "");
    }
}
