package io.pgbaton.notifier.incidentlog;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.deliverylog.ListPage;
import io.pgbaton.notifier.deliverylog.PageQuery;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.IncidentKey;
import io.pgbaton.notifier.incident.InitialIncidentState;
import io.pgbaton.sql.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The `incidents` table.
public final class IncidentTable {

    private static final String UPSERT = """
            INSERT INTO notifier.incidents AS i
                (id, cluster, what, about, status, since, over, times, begun_by, bus_partition, bus_offset, event,
                 severity, labels)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?::jsonb, ?, ?::jsonb)
            ON CONFLICT (id) DO UPDATE SET status = excluded.status, over = excluded.over, times = excluded.times,
                bus_partition = excluded.bus_partition, bus_offset = excluded.bus_offset, event = excluded.event,
                changed = now()
            WHERE i.bus_partition <> excluded.bus_partition OR i.bus_offset < excluded.bus_offset
            """;

    /// The events of one batch have the same time, so only the position shows that an incident opened later.
    private static final String RESOLVE_EARLIER = """
            UPDATE notifier.incidents i SET status = 'resolved', over = r.over, changed = now()
            FROM notifier.incidents r
            WHERE r.id = ANY (?) AND (i.cluster, i.what, i.about) = (r.cluster, r.what, r.about)
              AND i.status <> 'resolved' AND i.since <= r.over
              AND NOT (i.bus_partition = r.bus_partition AND i.bus_offset > r.bus_offset)
            """;

    /// Five minutes is longer than a resolved incident can inhibit another.
    private static final String OPEN_OR_RECENT = "(status <> 'resolved' OR changed > now() - interval '5 minutes')";

    private final Database database;

    public IncidentTable(Database database) {
        this.database = database;
    }

    /// Returns the latest incident for each key in these clusters.
    List<Incident> latest(Collection<ClusterId> clusters) throws DeliveryLogException {
        return latest(clusters.stream().map(ClusterId::name).toArray(String[]::new));
    }

    /// Returns the latest incident for each key in the clusters with these unvalidated names.
    public List<Incident> latest(String... clusters) throws DeliveryLogException {
        return select("""
                SELECT DISTINCT ON (cluster, what, about) * FROM notifier.incidents WHERE cluster = ANY (?)
                ORDER BY cluster, what, about, since DESC, bus_offset DESC
                """, Arrays.asList(clusters));
    }

    /// Returns the incidents in these clusters whose last event is at `offset` or later, in any partition.
    List<Incident> changedFrom(long offset, Collection<ClusterId> clusters) throws DeliveryLogException {
        return select(
                "SELECT * FROM notifier.incidents WHERE cluster = ANY (?) AND bus_offset >= ?",
                Sql.array("text", clusters, ClusterId::name),
                offset);
    }

    /// Returns the unacknowledged open incidents that this receiver was notified of.
    public List<Incident> unacknowledgedSentTo(ReceiverId target) throws DeliveryLogException {
        return select("""
                SELECT * FROM notifier.incidents i WHERE status = 'open' AND EXISTS (
                    SELECT 1 FROM notifier.deliveries d WHERE d.incident = i.id AND d.incident <> ''
                      AND d.follows AND d.target_kind = ? AND d.target = ? AND d.state = 'delivered') ORDER BY since
                """, target.kind(), target.name());
    }

    /// Lists unresolved incidents, and optionally resolved ones. An empty `cluster` matches all clusters.
    public ListPage<Incident> list(boolean includeResolved, String cluster, PageQuery page)
            throws DeliveryLogException {
        // Do not order by offset, which changes with every event of an incident.
        String select = "SELECT *, 0::bigint AS place FROM notifier.incidents WHERE "
                + (cluster.isEmpty() ? "? = ''" : "cluster = ?")
                + (includeResolved ? "" : " AND status <> 'resolved'");
        return database.inTransaction(
                connection -> page.find(connection, select, List.of(cluster), IncidentTable::read));
    }

    public Optional<Incident> find(String id) throws DeliveryLogException {
        return select("SELECT * FROM notifier.incidents WHERE id = ?", id).stream()
                .findFirst();
    }

    /// Open and recently resolved incidents, and the IDs of those that the receiver was alerted to.
    record IncidentsForReceiver(List<Incident> incidents, Set<String> notified) {}

    /// Returns a cluster's open and recent incidents, plus the given incident regardless of its status.
    IncidentsForReceiver forCluster(String incident, ClusterId cluster, ReceiverId target) throws DeliveryLogException {
        return query(target, "cluster = ? AND (" + OPEN_OR_RECENT + " OR id = ?)", cluster.name(), incident);
    }

    /// Returns the fleet's open and recent incidents: open ones first, then newest first.
    IncidentsForReceiver all(ReceiverId target) throws DeliveryLogException {
        return query(target, OPEN_OR_RECENT + " ORDER BY status = 'resolved', since DESC");
    }

    private IncidentsForReceiver query(ReceiverId target, String condition, String... values)
            throws DeliveryLogException {
        String sql = """
                SELECT *, EXISTS (
                    SELECT 1 FROM notifier.deliveries d
                    WHERE d.incident = i.id AND d.incident <> '' AND d.follows
                      AND d.target_kind = ? AND d.target = ? AND d.turn IN ('opens', 'updates', 'escalates')
                      AND (d.state = 'delivered' OR (d.replays > 0 AND EXISTS (
                        SELECT 1 FROM notifier.attempts a
                        WHERE a.delivery_id = d.id AND a.result = 'delivered')))) AS heard
                FROM notifier.incidents i WHERE %s
                """.formatted(condition);
        Stream<String> parameters = Stream.concat(Stream.of(target.kind(), target.name()), Stream.of(values));
        Sql select = Sql.of(sql, parameters.toArray());
        Set<String> notified = new HashSet<>();
        List<Incident> incidents = database.inTransaction(connection -> select.listPresent(connection, row -> {
            if (row.getBoolean("heard")) {
                notified.add(row.getString("id"));
            }
            return read(row);
        }));
        return new IncidentsForReceiver(incidents, notified);
    }

    /// Returns when the subscription first delivered or attempted a notification for this incident. The escalation
    /// delay starts then, because users cannot acknowledge an incident earlier. Returns `MAX` if no delivery was
    /// attempted yet, and empty if there are no deliveries.
    Optional<Instant> firstNotifiedAt(String incident, String subscription) throws DeliveryLogException {
        Sql select = Sql.of("""
                SELECT min(coalesce(finished_at, since)) FILTER (WHERE state <> 'pending' OR attempts > 0) AS told
                FROM notifier.deliveries
                WHERE incident = ? AND incident <> '' AND follows AND subscription = ?
                  AND turn IN ('opens', 'updates') AND state <> 'withheld' HAVING count(*) > 0
                """, incident, subscription);
        return database.inTransaction(connection -> select.find(
                connection, row -> Objects.requireNonNullElse(Sql.instantOrNull(row, "told"), Instant.MAX)));
    }

    void save(Collection<Incident> incidents) throws DeliveryLogException {
        database.inTransaction(connection -> {
            try (PreparedStatement upsert = connection.prepareStatement(UPSERT)) {
                // Skip the WAL flush: if the server crashes, this instance still has the incidents in memory.
                Sql.execute(connection, "SET LOCAL synchronous_commit = off");
                for (Incident incident : incidents) {
                    add(upsert, incident);
                }
                int saved = upsert.executeBatch().length;
                resolveEarlier(
                        connection,
                        incidents.stream().filter(Incident::isResolved).toList());
                return saved;
            }
        });
    }

    /// Resolves the earlier incidents with the same keys, which no later event can reach. An instance that works
    /// without the database can open a second incident. So can two instances that detect the same Kafka outage.
    private static void resolveEarlier(Connection connection, List<Incident> resolved) throws SQLException {
        if (!resolved.isEmpty()) {
            Sql.of(RESOLVE_EARLIER, Sql.array("text", resolved, Incident::id)).update(connection);
        }
    }

    /// Deletes a batch of incidents resolved more than `retention` ago, and orphaned grouped-alert rows.
    void prune(Duration retention, int limit) throws DeliveryLogException {
        double seconds = (double) retention.toSeconds();
        Sql alerts = Sql.of("""
                DELETE FROM notifier.shared_alerts s WHERE since < now() - make_interval(secs => ?)
                  AND NOT EXISTS (SELECT 1 FROM notifier.incidents i WHERE i.id = s.incident)
                """, seconds);
        Sql incidents = Sql.of("""
                DELETE FROM notifier.incidents WHERE id IN (
                    SELECT id FROM notifier.incidents
                    WHERE status = 'resolved' AND changed < now() - make_interval(secs => ?) LIMIT ?)
                """, seconds, limit);
        database.inTransaction(connection -> alerts.update(connection) + incidents.update(connection));
    }

    private static void add(PreparedStatement upsert, Incident incident) throws SQLException {
        Incident.Timeline timeline = incident.timeline();
        Sql.addBatch(
                upsert,
                incident.id(),
                incident.key().cluster().name(),
                incident.key().what(),
                incident.key().about(),
                incident.status().wireName(),
                timeline.since(),
                timeline.resolvedAt(),
                timeline.occurrences(),
                timeline.initialState().event(),
                timeline.lastPosition().partition(),
                timeline.lastPosition().offset(),
                jsonb(incident.latest()),
                timeline.initialState().severity().name(),
                jsonb(timeline.initialState().labels()));
    }

    /// PostgreSQL's `jsonb` type cannot store NUL characters.
    private static String jsonb(Object value) {
        return new String(JsonCodec.write(value), StandardCharsets.UTF_8).replace("\\u0000", "");
    }

    private List<Incident> select(String sql, Object... parameters) throws DeliveryLogException {
        return database.inTransaction(
                connection -> Sql.of(sql, parameters).listPresent(connection, IncidentTable::read));
    }

    /// Returns empty if this version cannot parse the row's event.
    private static Optional<Incident> read(ResultSet row) throws SQLException {
        byte[] json = row.getString("event").getBytes(StandardCharsets.UTF_8);
        if (!(JsonCodec.read(json, ClusterEvent.class) instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event))) {
            return Optional.empty();
        }
        return Optional.of(new Incident(
                row.getString("id"),
                new IncidentKey(new ClusterId(row.getString("cluster")), row.getString("what"), row.getString("about")),
                Incident.Status.valueOf(row.getString("status").toUpperCase(Locale.ROOT)),
                new Incident.Timeline(
                        Sql.instant(row, "since"),
                        Sql.instantOrNull(row, "over"),
                        row.getInt("times"),
                        initialState(row),
                        new EventPosition(row.getInt("bus_partition"), row.getLong("bus_offset"))),
                event));
    }

    private static InitialIncidentState initialState(ResultSet row) throws SQLException {
        Map<String, String> labels = new HashMap<>();
        try {
            JsonCodec.mapper()
                    .readTree(row.getString("labels"))
                    .properties()
                    .forEach(
                            label -> labels.put(label.getKey(), label.getValue().asText()));
        } catch (JsonProcessingException e) {
            throw new SQLException("Invalid JSON in the labels column", e);
        }
        return new InitialIncidentState(row.getString("begun_by"), Severity.valueOf(row.getString("severity")), labels);
    }
}
