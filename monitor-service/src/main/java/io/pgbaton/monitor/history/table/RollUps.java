package io.pgbaton.monitor.history.table;

import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/// Aggregates samples by minute and minutes by hour, keeping the minimum, maximum, average and last value. A minute
/// that receives late rows after an outage is aggregated again.
public final class RollUps {

    private static final String COLUMNS = """
            cluster, standby_node_id, since, primary_node_id, samples, last_apply_time, last_wal_primary_location, \
            last_wal_standby_location, replication_lag_min, replication_lag_max, replication_lag_avg, replication_lag_last, \
            apply_lag_min, apply_lag_max, apply_lag_avg, apply_lag_last""";

    private static final String REPLACE = """
             ON CONFLICT (cluster, standby_node_id, since) DO UPDATE SET (%s) = ROW (%s)
            """.formatted(COLUMNS, "EXCLUDED." + COLUMNS.replace(", ", ", EXCLUDED."));

    /// Finds each group's newest row without sorting, as the largest array that starts with the timestamp. It uses
    /// `date_part` because `extract` returns `numeric` and `date_trunc` looks up the time zone, both of which are
    /// slow over a million rows.
    private static final String MINUTE = """
            INSERT INTO repmgr.lag_by_minute (%s)
            SELECT cluster, standby_node_id, to_timestamp(minute * 60), newest[2], samples, applied, primary_at, standby_at,
                   replication_min, replication_max, replication_avg, newest[3], apply_min, apply_max, apply_avg, newest[4]
              FROM (SELECT cluster, standby_node_id, floor(date_part('epoch', last_monitor_time) / 60) AS minute,
                           count(*) AS samples, max(last_apply_time) AS applied,
                           max(last_wal_primary_location) AS primary_at, max(last_wal_standby_location) AS standby_at,
                           min(replication_lag) AS replication_min, max(replication_lag) AS replication_max,
                           avg(replication_lag)::bigint AS replication_avg,
                           min(apply_lag) AS apply_min, max(apply_lag) AS apply_max, avg(apply_lag)::bigint AS apply_avg,
                           max(ARRAY[(date_part('epoch', last_monitor_time) * 1000)::bigint, primary_node_id,
                                     replication_lag, apply_lag]) AS newest
                      FROM (SELECT * FROM repmgr.samples UNION ALL SELECT * FROM repmgr.samples_before) AS s
                     WHERE last_monitor_time >= ? AND last_monitor_time < ?
                     GROUP BY cluster, standby_node_id, minute) AS m
            """.formatted(COLUMNS) + REPLACE;

    private static final String HOUR = """
            INSERT INTO repmgr.lag_by_hour (%s)
            SELECT cluster, standby_node_id, hour, newest[2], samples, applied, primary_at, standby_at,
                   replication_min, replication_max, replication_avg, newest[3], apply_min, apply_max, apply_avg, newest[4]
              FROM (SELECT cluster, standby_node_id, date_trunc('hour', since, 'UTC') AS hour, sum(samples) AS samples, max(last_apply_time) AS applied,
                           max(last_wal_primary_location) AS primary_at, max(last_wal_standby_location) AS standby_at,
                           min(replication_lag_min) AS replication_min, max(replication_lag_max) AS replication_max,
                           (sum(replication_lag_avg * samples) / sum(samples))::bigint AS replication_avg,
                           min(apply_lag_min) AS apply_min, max(apply_lag_max) AS apply_max,
                           (sum(apply_lag_avg * samples) / sum(samples))::bigint AS apply_avg,
                           max(ARRAY[extract(epoch FROM since)::bigint, primary_node_id, replication_lag_last,
                                     apply_lag_last]) AS newest
                      FROM repmgr.lag_by_minute
                     WHERE since >= ? AND since < ?
                     GROUP BY cluster, standby_node_id, hour) AS m
            """.formatted(COLUMNS) + REPLACE;

    private RollUps() {}

    /// Marks the minutes of these epoch seconds for rollup. Call it in the transaction that writes the samples.
    public static void markDue(Connection connection, LongStream seconds) throws SQLException {
        List<Instant> minutes = seconds.map(second -> Math.floorDiv(second, 60) * 60)
                .distinct()
                .mapToObj(Instant::ofEpochSecond)
                .toList();
        String sql = "INSERT INTO repmgr.rollups_due SELECT unnest(?::timestamptz[]), interval '1 minute'";
        Sql.of(sql, Sql.array("timestamptz", minutes, Instant::toString)).update(connection);
    }

    /// Rolls up the newest completed minutes, or the newest completed hour, with new rows. Returns false if nothing
    /// is due or another monitor holds the lock. Concurrent writers add their own marks, so no rows are missed.
    public static boolean next(Connection connection) throws SQLException {
        if (!tryLock(connection)) {
            return false;
        }
        Optional<DueRange> minutes = takeDue(connection, "1 minute", "10 seconds");
        if (minutes.isPresent()) {
            OffsetDateTime last = minutes.get().last();
            summarizeBrinIndexes(connection);
            rollUp(connection, MINUTE, PartitionedTable.MINUTES, minutes.get().first(), last.plusMinutes(1));
            Sql.of("""
                    INSERT INTO repmgr.rollups_due
                    SELECT DISTINCT date_trunc('hour', at, 'UTC'), interval '1 hour' FROM unnest(ARRAY[?, ?]::timestamptz[]) AS at
                    """, minutes.get().first(), last).update(connection);
            return true;
        }
        Optional<DueRange> hour = takeDue(connection, "1 hour", "3 minutes");
        if (hour.isPresent()) {
            OffsetDateTime begin = hour.get().last();
            rollUp(connection, HOUR, PartitionedTable.HOURS, begin, begin.plusHours(1));
        }
        return hour.isPresent();
    }

    private static boolean tryLock(Connection connection) throws SQLException {
        return Sql.of("SELECT pg_try_advisory_xact_lock(hashtext('repmgr.rollups_due'))")
                .one(connection, row -> row.getBoolean(1));
    }

    private record DueRange(OffsetDateTime first, OffsetDateTime last) {}

    /// Claims the newest due period and those within ten minutes of it, since many are due after an outage. A
    /// period must have ended and received no rows for `grace`, so that it is not aggregated repeatedly during a
    /// catch-up. Marks dated in the future come from a wrong clock and cause no delay.
    private static Optional<DueRange> takeDue(Connection connection, String span, String grace) throws SQLException {
        String sql = """
                WITH quiet AS (SELECT since FROM repmgr.rollups_due
                                WHERE span = interval '%1$s' AND since + span < now() - interval '%2$s'
                                GROUP BY since
                               HAVING max(noted) NOT BETWEEN now() - interval '%2$s' AND now() + interval '%2$s'),
                     taken AS (DELETE FROM repmgr.rollups_due AS d USING quiet AS q
                                WHERE d.span = interval '%1$s' AND d.since = q.since
                                  AND q.since >= (SELECT max(since) FROM quiet) - interval '9 minutes'
                                RETURNING d.since)
                SELECT min(since), max(since) FROM taken
                """.formatted(span, grace);
        return Sql.of(sql).one(connection, row -> {
            OffsetDateTime first = row.getObject(1, OffsetDateTime.class);
            return first == null
                    ? Optional.empty()
                    : Optional.of(new DueRange(first, row.getObject(2, OffsetDateTime.class)));
        });
    }

    /// Summarizes the BRIN ranges filled since the last vacuum, which would otherwise all be scanned.
    private static void summarizeBrinIndexes(Connection connection) throws SQLException {
        Sql.execute(connection, """
                SELECT brin_summarize_new_values(i.inhrelid) FROM pg_inherits AS i
                 WHERE i.inhparent = 'repmgr.samples_time'::regclass
                """);
    }

    private static void rollUp(
            Connection connection, String sql, PartitionedTable table, OffsetDateTime from, OffsetDateTime to)
            throws SQLException {
        Partitions.create(connection, List.of(table.at(from.toInstant()), table.at(to.toInstant())));
        // The groups of 10,000 clusters do not fit in the default 4 MB.
        Sql.execute(connection, "SET LOCAL work_mem = '64MB'");
        Sql.of(sql, from, to).update(connection);
    }
}
