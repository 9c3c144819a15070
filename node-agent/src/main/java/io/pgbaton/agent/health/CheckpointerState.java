package io.pgbaton.agent.health;

import io.pgbaton.agent.postgres.Jdbc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/// The checkpointer's process ID and wait event. The event is empty if there is none.
record CheckpointerState(long pid, String waitEvent) {

    private static final String SQL = """
            SELECT pid, coalesce(wait_event, '') FROM pg_catalog.pg_stat_activity WHERE backend_type = 'checkpointer'
            """;

    /// Whether the checkpointer is at a point where it processes a reload: between two checkpoints, or pausing
    /// during a spread checkpoint. PostgreSQL 13 reports no wait event for that pause. It is recognized as a sleep
    /// without a wait event that lasts for a whole query.
    static boolean isIdle(Connection connection) throws SQLException {
        CheckpointerState first = query(connection);
        if (!first.waitEvent.isEmpty()) {
            return first.waitEvent.equals("CheckpointerMain") || first.waitEvent.equals("CheckpointWriteDelay");
        }
        List<String> before = first.scheduling();
        return before.contains("State:\tS (sleeping)")
                && query(connection).equals(first)
                && first.scheduling().equals(before);
    }

    private static CheckpointerState query(Connection connection) throws SQLException {
        return Jdbc.rows(connection, SQL, row -> new CheckpointerState(row.getLong(1), row.getString(2))).stream()
                .findFirst()
                .orElse(new CheckpointerState(0, ""));
    }

    /// Returns the process state and the context switch counters, which change whenever the process has run.
    private List<String> scheduling() {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
                    .filter(line -> line.startsWith("State:") || line.contains("ctxt_switches:"))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }
}
