package io.pgbaton.notifier.incidentlog;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.LogUnavailable;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.listing.ListPage;
import io.pgbaton.notifier.listing.ListQuestion;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The table of incidents.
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

    /// For longer than what is over explains anything.
    private static final String LATELY = "(status <> 'resolved' OR changed > now() - interval '5 minutes')";

    private final Database database;

    public IncidentTable(Database database) {
        this.database = database;
    }

    /// The last incident of each key of these clusters.
    List<Incident> latest(Collection<ClusterId> clusters) throws LogUnavailable {
        return latest(clusters.stream().map(ClusterId::name).toArray(String[]::new));
    }

    /// The same of clusters whose names somebody said.
    public List<Incident> latest(String... clusters) throws LogUnavailable {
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

    /// Those that nobody has taken on and that this target was told of.
    public List<Incident> toldTo(Target target) throws LogUnavailable {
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

    /// Those that are not over, or `also` those that are; of one cluster, or of all when that is empty.
    public ListPage<Incident> list(boolean also, String cluster, ListQuestion page) throws LogUnavailable {
        // not by the offset: that moves with each event about one
        String select = "SELECT *, 0::bigint AS place FROM notifier.incidents WHERE "
                + (cluster.isEmpty() ? "? = ''" : "cluster = ?")
                + (also ? "" : " AND status <> 'resolved'");
        return database.inTransaction(
                connection -> page.find(connection, select, List.of(cluster), IncidentRows::read));
    }

    public Optional<Incident> find(String id) throws LogUnavailable {
        return database.inTransaction(connection -> {
            try (PreparedStatement select =
                    connection.prepareStatement("SELECT * FROM notifier.incidents WHERE id = ?")) {
                select.setString(1, id);
                return IncidentRows.read(select).stream().findFirst();
            }
        });
    }

    /// What is open or was a moment ago, and the ids of those of them that a target was told the beginning of.
    record Known(List<Incident> incidents, Set<String> heard) {}

    /// Of one cluster, with this incident however it stands.
    Known around(String incident, ClusterId cluster, Target target) throws LogUnavailable {
        return known(target, "cluster = ? AND (" + LATELY + " OR id = ?)", cluster.name(), incident);
    }

    /// Of the whole fleet: what is open first, and of that the newest.
    Known all(Target target, int most) throws LogUnavailable {
        return known(target, LATELY + " ORDER BY status = 'resolved', since DESC LIMIT " + most);
    }

    private Known known(Target target, String which, String... values) throws LogUnavailable {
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
                    """.formatted(which))) {
                select.setString(1, target.kind());
                select.setString(2, target.name());
                for (int i = 0; i < values.length; i++) {
                    select.setString(3 + i, values[i]);
                }
                List<Incident> incidents = new ArrayList<>();
                Set<String> heard = new HashSet<>();
                try (ResultSet row = select.executeQuery()) {
                    while (row.next()) {
                        if (row.getBoolean("heard")) {
                            heard.add(row.getString("id"));
                        }
                        IncidentRows.read(row).ifPresent(incidents::add);
                    }
                }
                return new Known(incidents, heard);
            }
        });
    }

    /// When the first of those who hear of this incident by a subscription was told, or tried in vain: nobody can take
    /// on what he has not heard of. `MAX` while it waits for all of them; empty when there are none.
    Optional<Instant> told(String incident, String subscription) throws LogUnavailable {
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

    void save(Collection<Incident> incidents) throws LogUnavailable {
        database.inTransaction(connection -> {
            try (PreparedStatement soon = connection.prepareStatement("SET LOCAL synchronous_commit = off");
                    PreparedStatement upsert = connection.prepareStatement(UPSERT)) {
                // nobody waits for the disk: what a crash of the server takes is known here still
                soon.execute();
                for (Incident incident : incidents) {
                    IncidentRows.bind(upsert, incident);
                    upsert.addBatch();
                }
                return upsert.executeBatch().length;
            }
        });
    }

    /// Drops some of what has been over for longer than `kept`, and what is kept of alerts about it.
    void prune(Duration kept, int most) throws LogUnavailable {
        database.inTransaction(connection -> {
            try (PreparedStatement shared = connection.prepareStatement("""
                    DELETE FROM notifier.shared_alerts s WHERE since < now() - make_interval(secs => ?)
                      AND NOT EXISTS (SELECT 1 FROM notifier.incidents i WHERE i.id = s.incident)
                    """)) {
                shared.setDouble(1, (double) kept.toSeconds());
                shared.executeUpdate();
            }
            try (PreparedStatement delete = connection.prepareStatement("""
                    DELETE FROM notifier.incidents WHERE id IN (
                        SELECT id FROM notifier.incidents
                        WHERE status = 'resolved' AND changed < now() - make_interval(secs => ?) LIMIT ?)
                    """)) {
                delete.setDouble(1, (double) kept.toSeconds());
                delete.setInt(2, most);
                return delete.executeUpdate();
            }
        });
    }
}
