package io.pgbaton.notifier.incidentlog;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.route.Glob;
import io.pgbaton.notifier.route.LabelMatcher;
import io.pgbaton.notifier.route.Silence;
import io.pgbaton.sql.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The `silences` table.
public final class SilenceTable {

    private final Database database;

    public SilenceTable(Database database) {
        this.database = database;
    }

    /// Returns the unexpired silences, ordered by end time.
    public List<Silence> list(Instant now) throws DeliveryLogException {
        return list("SELECT * FROM notifier.silences WHERE ends > ? ORDER BY ends", now);
    }

    /// Returns the user-created silences that end after `since`.
    public List<Silence> listUserCreated(Instant since) throws DeliveryLogException {
        return list("SELECT * FROM notifier.silences WHERE ends > ? AND NOT side_effects ORDER BY ends", since);
    }

    /// Returns the IDs of the silences that were ended before their scheduled end, and after `since`.
    public Set<String> endedEarly(Instant since) throws DeliveryLogException {
        return list("SELECT * FROM notifier.silences WHERE ends > ? AND ended_early", since).stream()
                .map(Silence::id)
                .collect(Collectors.toSet());
    }

    private List<Silence> list(String query, Instant after) throws DeliveryLogException {
        return database.inTransaction(connection -> Sql.of(query, after).list(connection, SilenceTable::read));
    }

    private static Silence read(ResultSet row) throws SQLException {
        LabelMatcher[] labels = Sql.json(row, "labels", LabelMatcher[].class).orElse(new LabelMatcher[0]);
        return new Silence(
                row.getString("id"),
                new Silence.Scope(
                        new Glob(row.getString("clusters")),
                        new Glob(row.getString("what")),
                        row.getBoolean("side_effects"),
                        List.of(labels)),
                Sql.instant(row, "begins"),
                Sql.instant(row, "ends"),
                new Silence.Origin(row.getString("created_by"), row.getString("reason")));
    }

    /// Inserts the silences, or updates the end time of existing ones.
    public void save(Collection<Silence> silences) throws DeliveryLogException {
        database.inTransaction(connection -> {
            try (PreparedStatement upsert = connection.prepareStatement("""
                    INSERT INTO notifier.silences (id, clusters, what, side_effects, begins, ends, created_by, reason,
                        labels)
                    VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET ends = excluded.ends WHERE NOT silences.ended_early
                    """)) {
                for (Silence silence : silences) {
                    Sql.addBatch(
                            upsert,
                            silence.id(),
                            silence.scope().clusters().pattern(),
                            silence.scope().what().pattern(),
                            silence.scope().sideEffects(),
                            silence.from(),
                            silence.until(),
                            silence.origin().by(),
                            silence.origin().reason(),
                            new String(JsonCodec.write(silence.scope().labels()), StandardCharsets.UTF_8));
                }
                return upsert.executeBatch().length;
            }
        });
    }

    /// Expires a silence. Returns false if it does not exist or has already expired.
    public boolean expire(String id, Instant now) throws DeliveryLogException {
        String sql = "UPDATE notifier.silences SET ends = ?, ended_early = true WHERE id = ? AND ends > ?";
        return database.update(sql, now, id, now) > 0;
    }
}
