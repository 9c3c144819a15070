package io.pgbaton.agent.postgres.wal;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Timeline;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/// Queries an upstream over a replication connection before a standby follows it.
public record UpstreamQuery(Sessions sessions) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final String DROP_LOST = """
            SELECT pg_catalog.pg_drop_replication_slot(slot_name) FROM pg_catalog.pg_replication_slots
             WHERE slot_name = ? AND wal_status = 'lost' AND NOT active
            """;
    private static final String CREATE = """
            SELECT pg_catalog.pg_create_physical_replication_slot(?, true)
             WHERE NOT EXISTS (SELECT FROM pg_catalog.pg_replication_slots WHERE slot_name = ?)
            """;

    /// The upstream's system identifier and timeline history.
    public record Identity(SystemId systemId, TimelineHistory history) {}

    public Identity identify(Conninfo upstream) throws SQLException {
        try (Connection connection = sessions.openReplication(upstream, TIMEOUT);
                Statement statement = connection.createStatement()) {
            SystemId systemId;
            Timeline timeline;
            try (ResultSet row = statement.executeQuery("IDENTIFY_SYSTEM")) {
                row.next();
                systemId = new SystemId(row.getString("systemid"));
                timeline = new Timeline(row.getLong("timeline"));
            }
            String history = timeline.value() == 1 ? "" : historyFile(statement, timeline);
            return new Identity(systemId, TimelineHistory.parse(timeline, history));
        }
    }

    private static String historyFile(Statement statement, Timeline timeline) throws SQLException {
        try (ResultSet row = statement.executeQuery("TIMELINE_HISTORY " + timeline)) {
            row.next();
            byte[] content = row.getBytes(2);
            return new String(content, StandardCharsets.UTF_8);
        }
    }

    /// Ensures that a physical slot with this name exists, and returns whether it is new. A lost one is replaced.
    public boolean createSlot(Conninfo upstream, String slot) throws SQLException {
        try (Connection connection = sessions.open(upstream, TIMEOUT)) {
            return ensureSlot(connection, slot);
        }
    }

    /// Like [#createSlot], on an open connection.
    public static boolean ensureSlot(Connection connection, String slot) throws SQLException {
        Jdbc.column(connection, DROP_LOST, slot);
        return !Jdbc.column(connection, CREATE, slot, slot).isEmpty();
    }
}
