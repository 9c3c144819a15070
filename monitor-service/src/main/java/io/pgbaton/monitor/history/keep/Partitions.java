package io.pgbaton.monitor.history.keep;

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

/// Makes partitions before they are needed, and drops those that are too old. Several monitors may do so at
/// once.
public final class Partitions {

    /// Up to so many bytes an hour samples get an index by cluster, which makes them three times as dear to
    /// write.
    private static final long INDEXED_BYTES = 2L << 30;

    private static final long HOUR_SECONDS = 3_600;
    private static final long SAMPLE_BYTES = 100;

    private final Set<TimedTable.Slice> known = ConcurrentHashMap.newKeySet();

    /// Those that rows of these times, in seconds since 1970, need and that are not known to be there.
    public List<TimedTable.Slice> missing(TimedTable table, LongStream seconds) {
        return seconds.map(second -> Math.floorDiv(second, HOUR_SECONDS))
                .distinct()
                .mapToObj(hour -> table.at(Instant.ofEpochSecond(hour * HOUR_SECONDS)))
                .distinct()
                .filter(slice -> !known.contains(slice))
                .toList();
    }

    /// After a transaction that has made them.
    public void note(Collection<TimedTable.Slice> made) {
        known.addAll(made);
    }

    public static void make(Connection connection, Collection<TimedTable.Slice> slices) throws SQLException {
        try (PreparedStatement add = connection.prepareStatement("SELECT repmgr.add_partition(?, ?, ?, ?)")) {
            for (TimedTable.Slice slice : slices) {
                add.setString(1, slice.table().relation());
                add.setString(2, slice.name());
                add.setObject(3, slice.begin());
                add.setObject(4, slice.end());
                try (ResultSet made = add.executeQuery()) {
                    made.next();
                    if (made.getBoolean(1) && slice.table() == TimedTable.SAMPLES && isSmall(connection, slice)) {
                        execute(connection, "CREATE INDEX ON repmgr." + slice.name() + " (cluster, last_monitor_time)");
                    }
                }
            }
        }
    }

    private static boolean isSmall(Connection connection, TimedTable.Slice slice) throws SQLException {
        String sql = "SELECT coalesce(greatest(pg_relation_size(to_regclass(?)), pg_relation_size(to_regclass(?))), 0)";
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            // made ahead, when the hour before it has just begun: the one before that is whole
            query.setString(1, "repmgr." + slice.previous().name());
            query.setString(2, "repmgr." + slice.previous().previous().name());
            try (ResultSet size = query.executeQuery()) {
                size.next();
                return size.getLong(1) < INDEXED_BYTES;
            }
        }
    }

    /// Whether so many samples in a second make an hour too large for an index by cluster. The hours before do
    /// not tell that of a new history, or of a fleet that has just grown.
    public static boolean areTooManyToIndex(double samplesASecond) {
        return samplesASecond * HOUR_SECONDS * SAMPLE_BYTES >= INDEXED_BYTES;
    }

    /// Takes the index by cluster from one hour of samples. It stays while somebody reads them for long: who
    /// writes waits behind this.
    public static void dropIndex(Connection connection, TimedTable.Slice samples) throws SQLException {
        // longer than the second after which an autovacuum gives way
        execute(connection, "SET LOCAL lock_timeout = '1500ms'");
        execute(connection, """
                DO $$ BEGIN
                    DROP INDEX IF EXISTS repmgr.%s_cluster_last_monitor_time_idx;
                EXCEPTION WHEN lock_not_available THEN NULL;
                END $$
                """.formatted(samples.name()));
    }

    /// Whether a cluster's samples of that time can be found without reading everybody's.
    public static boolean isIndexed(Connection connection, Instant at) throws SQLException {
        String sql = "SELECT count(*) <> 1 FROM pg_indexes WHERE schemaname = 'repmgr' AND tablename = ?";
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setString(1, TimedTable.SAMPLES.at(at).name());
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getBoolean(1);
            }
        }
    }

    /// Drops the partitions that have only what is older than `keep`, and notes from when on the table is
    /// whole.
    public void drop(Connection connection, TimedTable table, Duration keep, Instant now) throws SQLException {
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
            // who reads the others must not wait behind this for long
            execute(connection, "SET LOCAL lock_timeout = '2s'");
            for (String name : tooOld) {
                execute(connection, "DROP TABLE repmgr." + name);
            }
            beginsAt(connection, table.relation(), begin);
            known.removeIf(slice -> tooOld.contains(slice.name()));
        }
    }

    /// Since when a table has everything; [Instant#MIN] when that is all there ever was.
    public static Instant wholeSince(Connection connection, TimedTable table) throws SQLException {
        String sql = "SELECT since FROM repmgr.history_begins WHERE relation = ? AND since > '-infinity'";
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setString(1, table.relation());
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? row.getObject(1, OffsetDateTime.class).toInstant() : Instant.MIN;
            }
        }
    }

    private static void beginsAt(Connection connection, String relation, OffsetDateTime since) throws SQLException {
        String sql = "UPDATE repmgr.history_begins SET since = ? WHERE relation = ? AND since < ?";
        try (PreparedStatement update = connection.prepareStatement(sql)) {
            update.setObject(1, since);
            update.setString(2, relation);
            update.setObject(3, since);
            update.executeUpdate();
        }
    }

    /// Samples of before there were partitions: they go when the last one is too old, and what stands for them
    /// is shown.
    public static void dropFormer(Connection connection, Duration keep, Instant now) throws SQLException {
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
