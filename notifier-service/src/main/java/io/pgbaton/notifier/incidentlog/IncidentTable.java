package io.pgbaton.notifier.incidentlog;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.deliverylog.ListPage;
import io.pgbaton.notifier.deliverylog.PageQuery;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.IncidentKey;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
        return database.inTransaction(connection -> {
            try (PreparedStatement select = connection.prepareStatement("""
                    SELECT DISTINCT ON (cluster, what, about) * FROM notifier.incidents WHERE cluster = ANY (?)
                    ORDER BY cluster, what, about, since DESC, bus_offset DESC
                    """)) {
                select.setArray(1, connection.createArrayOf("text", clusters));
                return IncidentRows.read(select);
            }
        });
    }

    /// Returns the unacknowledged open incidents that this receiver was notified of.
    public List<Incident> unacknowledgedSentTo(ReceiverId target) throws DeliveryLogException {
        return database.inTransaction(connection -> {
            try (PreparedStatement select = connection.prepareStatement("""
                    SELECT * FROM notifier.incidents i WHERE status = 'open' AND EXISTS (
                        SELECT 1 FROM notifier.deliveries d WHERE d.incident = i.id AND d.incident <> ''
                          AND d.follows AND d.target_kind = ? AND d.target = ? AND d.state = 'delivered') ORDER BY since
                    """)) {
                select.setString(1, target.kind());
                select.setString(2, target.name());
                return IncidentRows.read(select);
            }
        });
    }

    /// Lists unresolved incidents, and optionally resolved ones. An empty `cluster` matches all clusters.
    public ListPage<Incident> list(boolean includeResolved, String cluster, PageQuery page)
            throws DeliveryLogException {
        // Do not order by offset, which changes with every event of an incident.
        String select = "SELECT *, 0::bigint AS place FROM notifier.incidents WHERE "
                + (cluster.isEmpty() ? "? = ''" : "cluster = ?")
                + (includeResolved ? "" : " AND status <> 'resolved'");
        return database.inTransaction(
                connection -> page.find(connection, select, List.of(cluster), IncidentRows::read));
    }

    public Optional<Incident> find(String id) throws DeliveryLogException {
        return database.inTransaction(connection -> {
            try (PreparedStatement select =
                    connection.prepareStatement("SELECT * FROM notifier.incidents WHERE id = ?")) {
                select.setString(1, id);
                return IncidentRows.read(select).stream().findFirst();
            }
        });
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
        return database.inTransaction(connection -> {
            try (PreparedStatement select = connection.prepareStatement("""
                    SELECT *, EXISTS (
                        SELECT 1 FROM notifier.deliveries d
                        WHERE d.incident = i.id AND d.incident <> '' AND d.follows
                          AND d.target_kind = ? AND d.target = ? AND d.turn IN ('opens', 'updates', 'escalates')
                          AND (d.state = 'delivered' OR (d.replays > 0 AND EXISTS (
                            SELECT 1 FROM notifier.attempts a
                            WHERE a.delivery_id = d.id AND a.result = 'delivered')))) AS heard
                    FROM notifier.incidents i WHERE %s
                    """.formatted(condition))) {
                select.setString(1, target.kind());
                select.setString(2, target.name());
                for (int i = 0; i < values.length; i++) {
                    select.setString(3 + i, values[i]);
                }
                List<Incident> incidents = new ArrayList<>();
                Set<String> notified = new HashSet<>();
                try (ResultSet row = select.executeQuery()) {
                    while (row.next()) {
                        if (row.getBoolean("heard")) {
                            notified.add(row.getString("id"));
                        }
                        IncidentRows.read(row).ifPresent(incidents::add);
                    }
                }
                return new IncidentsForReceiver(incidents, notified);
            }
        });
    }

    /// Returns when the subscription first delivered or attempted a notification for this incident. The escalation
    /// delay starts then, because users cannot acknowledge an incident earlier. Returns `MAX` if no delivery was
    /// attempted yet, and empty if there are no deliveries.
    Optional<Instant> firstNotifiedAt(String incident, String subscription) throws DeliveryLogException {
        return database.inTransaction(connection -> {
            try (PreparedStatement select = connection.prepareStatement("""
                    SELECT min(coalesce(finished_at, since)) FILTER (WHERE state <> 'pending' OR attempts > 0) AS told
                    FROM notifier.deliveries
                    WHERE incident = ? AND incident <> '' AND follows AND subscription = ?
                      AND turn IN ('opens', 'updates') AND state <> 'withheld' HAVING count(*) > 0
                    """)) {
                select.setString(1, incident);
                select.setString(2, subscription);
                try (ResultSet row = select.executeQuery()) {
                    return row.next()
                            ? Optional.of(Optional.ofNullable(IncidentRows.time(row, "told"))
                                    .orElse(Instant.MAX))
                            : Optional.empty();
                }
            }
        });
    }

    void save(Collection<Incident> incidents) throws DeliveryLogException {
        database.inTransaction(connection -> {
            try (PreparedStatement asyncCommit = connection.prepareStatement("SET LOCAL synchronous_commit = off");
                    PreparedStatement upsert = connection.prepareStatement(UPSERT)) {
                // Skip the WAL flush: if the server crashes, this instance still has the incidents in memory.
                asyncCommit.execute();
                for (Incident incident : incidents) {
                    IncidentRows.bind(upsert, incident);
                    upsert.addBatch();
                }
                int saved = upsert.executeBatch().length;
                for (Incident incident : incidents) {
                    if (incident.key().equals(IncidentKey.KAFKA) && incident.isResolved()) {
                        resolveDuplicates(connection, incident);
                    }
                }
                return saved;
            }
        });
    }

    /// Instances that detect a Kafka outage at the same time, or without the database, each open an incident.
    private static void resolveDuplicates(Connection connection, Incident resolved) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement("""
        UPDATE notifier.incidents i SET status = 'resolved', over = r.over, changed = now()
        FROM notifier.incidents r
        WHERE r.id = ? AND i.cluster = r.cluster AND i.what = r.what AND i.status <> 'resolved' AND i.since <= r.over
        """)) {
            update.setString(1, resolved.id());
            update.executeUpdate();
        }
    }

    /// Deletes a batch of incidents resolved more than `retention` ago, and orphaned grouped-alert rows.
    void prune(Duration retention, int limit) throws DeliveryLogException {
        database.inTransaction(connection -> {
            try (PreparedStatement shared = connection.prepareStatement("""
                    DELETE FROM notifier.shared_alerts s WHERE since < now() - make_interval(secs => ?)
                      AND NOT EXISTS (SELECT 1 FROM notifier.incidents i WHERE i.id = s.incident)
                    """)) {
                shared.setDouble(1, (double) retention.toSeconds());
                shared.executeUpdate();
            }
            try (PreparedStatement delete = connection.prepareStatement("""
                    DELETE FROM notifier.incidents WHERE id IN (
                        SELECT id FROM notifier.incidents
                        WHERE status = 'resolved' AND changed < now() - make_interval(secs => ?) LIMIT ?)
                    """)) {
                delete.setDouble(1, (double) retention.toSeconds());
                delete.setInt(2, limit);
                return delete.executeUpdate();
            }
        });
    }
}
