package io.pgbaton.notifier.incidentlog;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.route.Glob;
import io.pgbaton.notifier.route.LabelMatcher;
import io.pgbaton.notifier.route.Silence;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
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
        return database.inTransaction(connection -> {
            try (PreparedStatement select = connection.prepareStatement(query)) {
                select.setObject(1, after.atOffset(ZoneOffset.UTC));
                List<Silence> silences = new ArrayList<>();
                try (ResultSet row = select.executeQuery()) {
                    while (row.next()) {
                        silences.add(new Silence(
                                row.getString("id"),
                                new Silence.Scope(
                                        new Glob(row.getString("clusters")),
                                        new Glob(row.getString("what")),
                                        row.getBoolean("side_effects"),
                                        labels(row.getString("labels"))),
                                row.getObject("begins", OffsetDateTime.class).toInstant(),
                                row.getObject("ends", OffsetDateTime.class).toInstant(),
                                new Silence.Origin(row.getString("created_by"), row.getString("reason"))));
                    }
                }
                return silences;
            }
        });
    }

    private static List<LabelMatcher> labels(String json) {
        return JsonCodec.read(json.getBytes(StandardCharsets.UTF_8), LabelMatcher[].class)
                        instanceof JsonCodec.Known<LabelMatcher[]>(LabelMatcher[] all)
                ? List.of(all)
                : List.of();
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
                    upsert.setString(1, silence.id());
                    upsert.setString(2, silence.scope().clusters().pattern());
                    upsert.setString(3, silence.scope().what().pattern());
                    upsert.setBoolean(4, silence.scope().sideEffects());
                    upsert.setObject(5, silence.from().atOffset(ZoneOffset.UTC));
                    upsert.setObject(6, silence.until().atOffset(ZoneOffset.UTC));
                    upsert.setString(7, silence.origin().by());
                    upsert.setString(8, silence.origin().reason());
                    upsert.setString(
                            9, new String(JsonCodec.write(silence.scope().labels()), StandardCharsets.UTF_8));
                    upsert.addBatch();
                }
                return upsert.executeBatch().length;
            }
        });
    }

    /// Expires a silence. Returns false if it does not exist or has already expired.
    public boolean expire(String id, Instant now) throws DeliveryLogException {
        return database.inTransaction(connection -> {
            try (PreparedStatement update = connection.prepareStatement(
                    "UPDATE notifier.silences SET ends = ?, ended_early = true WHERE id = ? AND ends > ?")) {
                update.setObject(1, now.atOffset(ZoneOffset.UTC));
                update.setString(2, id);
                update.setObject(3, now.atOffset(ZoneOffset.UTC));
                return update.executeUpdate() > 0;
            }
        });
    }
}
