package io.pgbaton.monitor.history.table;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;

/// Creates and drops table partitions. Several monitors may do so concurrently.
public final class Partitions {

    /// Hourly sample partitions up to this size get an index by cluster, which triples the cost of a write.
    private static final long MAX_INDEXED_BYTES = 2L << 30;

    private static final long HOUR_SECONDS = 3_600;
    private static final long SAMPLE_BYTES = 100;

    private final Set<PartitionedTable.Partition> known = ConcurrentHashMap.newKeySet();

    /// Returns the partitions that rows with these epoch seconds need and that are not known to exist.
    public List<PartitionedTable.Partition> missing(PartitionedTable table, LongStream seconds) {
        return seconds.map(second -> Math.floorDiv(second, HOUR_SECONDS))
                .distinct()
                .mapToObj(hour -> table.at(Instant.ofEpochSecond(hour * HOUR_SECONDS)))
                .distinct()
                .filter(slice -> !known.contains(slice))
                .toList();
    }

    /// Records partitions as existing. Call it after the creating transaction has committed.
    public void markCreated(Collection<PartitionedTable.Partition> created) {
        known.addAll(created);
    }

    public static void create(Connection connection, Collection<PartitionedTable.Partition> slices)
            throws SQLException {
        try (PreparedStatement add = connection.prepareStatement("SELECT repmgr.add_partition(?, ?, ?, ?)")) {
            for (PartitionedTable.Partition slice : slices) {
                add.setString(1, slice.table().relation());
                add.setString(2, slice.name());
                add.setObject(3, slice.begin());
                add.setObject(4, slice.end());
                try (ResultSet created = add.executeQuery()) {
                    created.next();
                    if (created.getBoolean(1)
                            && slice.table() == PartitionedTable.SAMPLES
                            && isSmall(connection, slice)) {
                        execute(connection, "CREATE INDEX ON repmgr." + slice.name() + " (cluster, last_monitor_time)");
                    }
                }
            }
        }
    }

    private static boolean isSmall(Connection connection, PartitionedTable.Partition slice) throws SQLException {
        String sql = "SELECT coalesce(greatest(pg_relation_size(to_regclass(?)), pg_relation_size(to_regclass(?))), 0)";
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            // The partition is created early in the previous hour, so only the hour before that is complete.
            query.setString(1, "repmgr." + slice.previous().name());
            query.setString(2, "repmgr." + slice.previous().previous().name());
            try (ResultSet size = query.executeQuery()) {
                size.next();
                return size.getLong(1) < MAX_INDEXED_BYTES;
            }
        }
    }

    /// Whether this sample rate makes an hourly partition too large to index. Earlier partitions do not reveal this
    /// for a new database or a fleet that has just grown.
    public static boolean areTooManyToIndex(double samplesPerSecond) {
        return samplesPerSecond * HOUR_SECONDS * SAMPLE_BYTES >= MAX_INDEXED_BYTES;
    }

    /// Drops the per-cluster index of one sample partition. It gives up if a long query holds a lock, because
    /// writers would queue behind it.
    public static void dropIndex(Connection connection, PartitionedTable.Partition samples) throws SQLException {
        // Longer than the one second after which autovacuum releases its lock.
        execute(connection, "SET LOCAL lock_timeout = '1500ms'");
        execute(connection, """
                DO $$ BEGIN
                    DROP INDEX IF EXISTS repmgr.%s_cluster_last_monitor_time_idx;
                EXCEPTION WHEN lock_not_available THEN NULL;
                END $$
                """.formatted(samples.name()));
    }

    /// Whether the sample partition for this time has an index by cluster.
    public static boolean isIndexed(Connection connection, Instant at) throws SQLException {
        String sql = "SELECT count(*) <> 1 FROM pg_indexes WHERE schemaname = 'repmgr' AND tablename = ?";
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setString(1, PartitionedTable.SAMPLES.at(at).name());
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getBoolean(1);
            }
        }
    }

    /// Drops the partitions that contain only rows older than `keep`, and records the time from which the table is
    /// complete.
    public void drop(Connection connection, PartitionedTable table, Duration keep, Instant now) throws SQLException {
        OffsetDateTime oldest = now.minus(keep).atOffset(ZoneOffset.UTC);
        List<String> tooOld = new ArrayList<>();
        OffsetDateTime begin = null;
        String sql = """
                SELECT c.relname, substring(pg_get_expr(c.relpartbound, c.oid) FROM 'TO \\(''([^'']+)''\\)')::timestamptz AS high
                  FROM pg_inherits AS i JOIN pg_class AS c ON c.oid = i.inhrelid
                 WHERE i.inhparent = to_regclass(?) ORDER BY high
                """;
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setString(1, "repmgr." + table.relation());
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    OffsetDateTime high = rows.getObject(2, OffsetDateTime.class);
                    if (!high.isAfter(oldest)) {
                        tooOld.add(rows.getString(1));
                        begin = high;
                    }
                }
            }
        }
        if (begin != null) {
            // Queries on other partitions must not wait long behind the drop.
            execute(connection, "SET LOCAL lock_timeout = '2s'");
            for (String name : tooOld) {
                execute(connection, "DROP TABLE repmgr." + name);
            }
            setCompleteSince(connection, table.relation(), begin);
            known.removeIf(slice -> tooOld.contains(slice.name()));
        }
    }

    /// Returns the time from which the table is complete, or [Instant#MIN] if nothing has been dropped.
    public static Instant completeSince(Connection connection, PartitionedTable table) throws SQLException {
        String sql = "SELECT since FROM repmgr.history_begins WHERE relation = ? AND since > '-infinity'";
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setString(1, table.relation());
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? row.getObject(1, OffsetDateTime.class).toInstant() : Instant.MIN;
            }
        }
    }

    private static void setCompleteSince(Connection connection, String relation, OffsetDateTime since)
            throws SQLException {
        String sql = "UPDATE repmgr.history_begins SET since = ? WHERE relation = ? AND since < ?";
        try (PreparedStatement update = connection.prepareStatement(sql)) {
            update.setObject(1, since);
            update.setString(2, relation);
            update.setObject(3, since);
            update.executeUpdate();
        }
    }

    /// Deletes the samples from before the table was partitioned once the newest has expired. Queries then use
    /// their rollups.
    public static void dropLegacySamples(Connection connection, Duration keep, Instant now) throws SQLException {
        String sql = """
                UPDATE repmgr.history_begins SET since = '-infinity'
                 WHERE relation = 'rollups' AND since > '-infinity' AND since < ?
                """;
        try (PreparedStatement update = connection.prepareStatement(sql)) {
            update.setObject(1, now.minus(keep).atOffset(ZoneOffset.UTC));
            if (update.executeUpdate() == 1) {
                execute(connection, "SET LOCAL lock_timeout = '2s'");
                execute(connection, "TRUNCATE repmgr.samples_before");
            }
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
