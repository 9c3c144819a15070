package io.pgbaton.notifier.incidentlog;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.IncidentKey;
import io.pgbaton.notifier.incident.InitialIncidentState;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Maps incidents to rows of the `incidents` table.
final class IncidentRows {

    private IncidentRows() {}

    static void bind(PreparedStatement row, Incident incident) throws SQLException {
        Incident.Timeline timeline = incident.timeline();
        row.setString(1, incident.id());
        row.setString(2, incident.key().cluster().name());
        row.setString(3, incident.key().what());
        row.setString(4, incident.key().about());
        row.setString(5, incident.status().wireName());
        row.setObject(6, timeline.since().atOffset(ZoneOffset.UTC));
        row.setObject(
                7, timeline.resolvedAt() == null ? null : timeline.resolvedAt().atOffset(ZoneOffset.UTC));
        row.setInt(8, timeline.occurrences());
        row.setString(9, timeline.initialState().event());
        row.setInt(10, timeline.lastPosition().partition());
        row.setLong(11, timeline.lastPosition().offset());
        row.setString(
                12, new String(JsonCodec.write(incident.latest()), StandardCharsets.UTF_8).replace("\\u0000", ""));
        row.setString(13, timeline.initialState().severity().name());
        row.setString(
                14,
                new String(JsonCodec.write(timeline.initialState().labels()), StandardCharsets.UTF_8)
                        .replace("\\u0000", ""));
    }

    static List<Incident> read(PreparedStatement select) throws SQLException {
        List<Incident> incidents = new ArrayList<>();
        try (ResultSet row = select.executeQuery()) {
            while (row.next()) {
                read(row).ifPresent(incidents::add);
            }
        }
        return incidents;
    }

    /// Returns empty if this version cannot parse the row's event.
    static Optional<Incident> read(ResultSet row) throws SQLException {
        byte[] json = row.getString("event").getBytes(StandardCharsets.UTF_8);
        if (!(JsonCodec.read(json, ClusterEvent.class) instanceof JsonCodec.Known<ClusterEvent>(ClusterEvent event))) {
            return Optional.empty();
        }
        return Optional.of(new Incident(
                row.getString("id"),
                new IncidentKey(new ClusterId(row.getString("cluster")), row.getString("what"), row.getString("about")),
                Incident.Status.valueOf(row.getString("status").toUpperCase(Locale.ROOT)),
                new Incident.Timeline(
                        row.getObject("since", OffsetDateTime.class).toInstant(),
                        time(row, "over"),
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

    static @Nullable Instant time(ResultSet row, String column) throws SQLException {
        OffsetDateTime time = row.getObject(column, OffsetDateTime.class);
        return time == null ? null : time.toInstant();
    }
}
