package io.pgbaton.monitor.history.table;

import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// Reads and updates `repmgr.positions`, the stored offset of each Kafka partition. An offset advances by
/// compare-and-set in the transaction that stores the rows, so each record is stored exactly once even with several
/// monitors.
public final class StoredOffsets {

    private StoredOffsets() {}

    /// The offsets of one batch, by partition.
    public record Span(String topic, Map<Integer, Step> steps) {

        /// For rows that do not come from Kafka.
        public static final Span NONE = new Span("", Map.of());

        /// An offset range. `from` is the stored offset when the batch was read, or -1 if there was none. `to`
        /// is exclusive.
        public record Step(long from, long to) {}

        public Span {
            steps = Map.copyOf(steps);
        }
    }

    public static Map<Integer, Long> read(Connection connection, String topic) throws SQLException {
        Map<Integer, Long> positions = new HashMap<>();
        Sql.of("SELECT partition, next_offset FROM repmgr.positions WHERE topic = ?", topic)
                .forEach(connection, row -> positions.put(row.getInt(1), row.getLong(2)));
        return positions;
    }

    /// Advances the offsets. Returns false if another monitor advanced them first or the database has lost them;
    /// the transaction must then be rolled back.
    public static boolean advance(Connection connection, Span read) throws SQLException {
        String sql = """
                INSERT INTO repmgr.positions AS p (topic, partition, next_offset)
                SELECT wanted.topic, wanted.partition, wanted.next_offset
                  FROM (VALUES (?::text, ?::integer, ?::bigint, ?::bigint)) AS wanted (topic, partition, next_offset, begun)
                 WHERE wanted.begun = -1
                    OR EXISTS (SELECT FROM repmgr.positions AS k
                                WHERE k.topic = wanted.topic AND k.partition = wanted.partition)
                ON CONFLICT (topic, partition) DO UPDATE SET next_offset = EXCLUDED.next_offset WHERE p.next_offset = ?
                """;
        if (read.steps().isEmpty()) {
            return true;
        }
        try (PreparedStatement upsert = connection.prepareStatement(sql)) {
            // A fixed order prevents deadlocks between monitors.
            for (Map.Entry<Integer, Span.Step> partition : new TreeMap<>(read.steps()).entrySet()) {
                Span.Step step = partition.getValue();
                Sql.addBatch(upsert, read.topic(), partition.getKey(), step.to(), step.from(), step.from());
            }
            return Arrays.stream(upsert.executeBatch()).noneMatch(moved -> moved == 0);
        }
    }
}
