package io.pgbaton.monitor.history.table;

import io.pgbaton.sql.Sql;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;

/// Creates and drops table partitions. Several monitors may do so concurrently.
@Singleton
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
        String sql = "SELECT repmgr.add_partition(?, ?, ?, ?)";
        for (PartitionedTable.Partition slice : slices) {
            boolean created = Sql.of(sql, slice.table().relation(), slice.name(), slice.begin(), slice.end())
                    .one(connection, row -> row.getBoolean(1));
            if (created && slice.table() == PartitionedTable.SAMPLES && isSmall(connection, slice)) {
                Sql.execute(connection, "CREATE INDEX ON repmgr." + slice.name() + " (cluster, last_monitor_time)");
            }
        }
    }

    private static boolean isSmall(Connection connection, PartitionedTable.Partition slice) throws SQLException {
        String sql = "SELECT coalesce(greatest(pg_relation_size(to_regclass(?)), pg_relation_size(to_regclass(?))), 0)";
        // The partition is created early in the previous hour, so only the hour before that is complete.
        PartitionedTable.Partition previous = slice.previous();
        return Sql.of(
                        sql,
                        "repmgr." + previous.name(),
                        "repmgr." + previous.previous().name())
                .one(connection, row -> row.getLong(1) < MAX_INDEXED_BYTES);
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
        Sql.execute(connection, "SET LOCAL lock_timeout = '1500ms'");
        Sql.execute(connection, """
                DO $$ BEGIN
                    DROP INDEX IF EXISTS repmgr.%s_cluster_last_monitor_time_idx;
                EXCEPTION WHEN lock_not_available THEN NULL;
                END $$
                """.formatted(samples.name()));
    }

    /// Whether the sample partition for this time has an index by cluster.
    public static boolean isIndexed(Connection connection, Instant at) throws SQLException {
        String sql = "SELECT count(*) <> 1 FROM pg_indexes WHERE schemaname = 'repmgr' AND tablename = ?";
        return Sql.of(sql, PartitionedTable.SAMPLES.at(at).name()).one(connection, row -> row.getBoolean(1));
    }

    /// Drops the partitions that contain only rows older than `keep`, and records the time from which the table is
    /// complete.
    public void drop(Connection connection, PartitionedTable table, Duration keep, Instant now) throws SQLException {
        Instant oldest = now.minus(keep);
        NavigableMap<Instant, String> byEnd = new TreeMap<>();
        Sql partitions = Sql.of("""
                SELECT c.relname, substring(pg_get_expr(c.relpartbound, c.oid) FROM 'TO \\(''([^'']+)''\\)')::timestamptz AS high
                  FROM pg_inherits AS i JOIN pg_class AS c ON c.oid = i.inhrelid
                 WHERE i.inhparent = to_regclass(?) ORDER BY high
                """, "repmgr." + table.relation());
        partitions.forEach(connection, row -> byEnd.put(Sql.instant(row, "high"), row.getString(1)));
        NavigableMap<Instant, String> tooOld = byEnd.headMap(oldest, true);
        if (!tooOld.isEmpty()) {
            // Queries on other partitions must not wait long behind the drop.
            Sql.execute(connection, "SET LOCAL lock_timeout = '2s'");
            for (String name : tooOld.values()) {
                Sql.execute(connection, "DROP TABLE repmgr." + name);
            }
            String sql = "UPDATE repmgr.history_begins SET since = ? WHERE relation = ? AND since < ?";
            Sql.of(sql, tooOld.lastKey(), table.relation(), tooOld.lastKey()).update(connection);
            known.removeIf(slice -> tooOld.containsValue(slice.name()));
        }
    }

    /// Returns the time from which the table is complete, or [Instant#MIN] if nothing has been dropped.
    public static Instant completeSince(Connection connection, PartitionedTable table) throws SQLException {
        String sql = "SELECT since FROM repmgr.history_begins WHERE relation = ? AND since > '-infinity'";
        return Sql.of(sql, table.relation())
                .find(connection, row -> Sql.instant(row, "since"))
                .orElse(Instant.MIN);
    }

    /// Deletes the samples from before the table was partitioned once the newest has expired. Queries then use
    /// their rollups.
    public static void dropLegacySamples(Connection connection, Duration keep, Instant now) throws SQLException {
        String sql = """
                UPDATE repmgr.history_begins SET since = '-infinity'
                 WHERE relation = 'rollups' AND since > '-infinity' AND since < ?
                """;
        if (Sql.of(sql, now.minus(keep)).update(connection) == 1) {
            Sql.execute(connection, "SET LOCAL lock_timeout = '2s'");
            Sql.execute(connection, "TRUNCATE repmgr.samples_before");
        }
    }
}
