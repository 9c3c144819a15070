package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.fleet.HistorySample;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

/// Writes `repmgr.samples` with COPY and reads it for charts.
public final class SampleTable {

    /// The timestamp column.
    public static final String TIME = "last_monitor_time";

    private static final String COLUMNS = """
            cluster, primary_node_id, standby_node_id, last_monitor_time, last_apply_time, \
            last_wal_primary_location, last_wal_standby_location, replication_lag, apply_lag""";
    private static final int COLUMN_COUNT = 9;
    /// Rows are sent in chunks, so that the server writes one while the next is encoded.
    private static final int CHUNK_BYTES = 64 << 10;

    private SampleTable() {}

    /// Selects the newest `limit` samples of a period. They are returned oldest first.
    public record Range(ClusterId cluster, Optional<NodeId> standby, Instant from, Instant to, int limit) {

        /// Returns the finest resolution at which the period fits within the limit.
        private Resolution resolution() {
            long seconds = Duration.between(from, to).toSeconds();
            if (seconds <= Resolution.SAMPLES.maxSpanSeconds) {
                return Resolution.SAMPLES;
            }
            return seconds <= Resolution.MINUTES.maxSpanSeconds && seconds / 60 <= limit
                    ? Resolution.MINUTES
                    : Resolution.HOURS;
        }
    }

    /// The source table of a query. The rollup tables supply the maximum of each minute or hour.
    private enum Resolution {
        SAMPLES(3_600, TIME, ChronoUnit.NANOS, """
                SELECT last_monitor_time, primary_node_id, standby_node_id, replication_lag, apply_lag
                  FROM (SELECT * FROM repmgr.samples UNION ALL SELECT * FROM repmgr.samples_before) AS s
                """),
        MINUTES(7 * 86_400, "since", ChronoUnit.MINUTES, rollUpsBy("minute")),
        HOURS(Long.MAX_VALUE, "since", ChronoUnit.HOURS, rollUpsBy("hour"));

        private final long maxSpanSeconds;
        /// A rollup row is dated at the start of its minute or hour.
        private final ChronoUnit unit;

        private final String sql;

        Resolution(long maxSpanSeconds, String time, ChronoUnit unit, String select) {
            this.maxSpanSeconds = maxSpanSeconds;
            this.unit = unit;
            this.sql = select + """
                     WHERE cluster = ? AND (?::int IS NULL OR standby_node_id = ?) AND %1$s >= ? AND %1$s < ?
                     ORDER BY %1$s DESC LIMIT ?
                    """.formatted(time);
        }
    }

    /// Adds the samples from before partitioning that have no rollup. The migration schedules 31 days of them,
    /// newest first.
    private static String rollUpsBy(String unit) {
        return """
                SELECT since, primary_node_id, standby_node_id, replication_lag_max, apply_lag_max
                  FROM (SELECT cluster, since, primary_node_id, standby_node_id, replication_lag_max, apply_lag_max
                          FROM repmgr.lag_by_%1$s
                         UNION ALL
                        SELECT *
                          FROM (SELECT cluster, date_trunc('%1$s', last_monitor_time, 'UTC') AS since,
                                       (max(ARRAY[date_part('epoch', last_monitor_time), primary_node_id]))[2]::int,
                                       standby_node_id, max(replication_lag), max(apply_lag)
                                  FROM repmgr.samples_before
                                 WHERE last_monitor_time < (
                                       SELECT greatest(b.since - interval '31 days',
                                                       (SELECT max(d.since + d.span) FROM repmgr.rollups_due AS d
                                                         WHERE d.since <= b.since))
                                         FROM repmgr.history_begins AS b WHERE relation = 'rollups')
                                 GROUP BY 1, 2, 4) AS p
                         WHERE NOT EXISTS (SELECT FROM repmgr.lag_by_%1$s AS r
                                            WHERE (r.cluster, r.standby_node_id, r.since)
                                                  = (p.cluster, p.standby_node_id, p.since))) AS s
                """.formatted(unit);
    }

    /// Writes samples in the caller's transaction.
    public static long write(Connection connection, List<Sample> samples) throws SQLException {
        long written = copy(connection, samples);
        RollUps.markDue(
                connection, samples.stream().mapToLong(sample -> sample.at().getEpochSecond()));
        return written;
    }

    private static long copy(Connection connection, List<Sample> samples) throws SQLException {
        CopyIn copy = connection
                .unwrap(PGConnection.class)
                .getCopyAPI()
                .copyIn("COPY repmgr.samples (" + COLUMNS + ") FROM STDIN (FORMAT binary)");
        try {
            CopyBuffer buffer = new CopyBuffer(2 * CHUNK_BYTES);
            for (Sample sample : samples) {
                add(sample, buffer);
                if (buffer.size() >= CHUNK_BYTES) {
                    send(buffer.drain(), copy);
                }
            }
            send(buffer.finish(), copy);
            return copy.endCopy();
        } finally {
            // Otherwise the connection would keep waiting for rows and could not roll back.
            if (copy.isActive()) {
                copy.cancelCopy();
            }
        }
    }

    private static void send(byte[] chunk, CopyIn copy) throws SQLException {
        copy.writeToCopy(chunk, 0, chunk.length);
    }

    /// Encodes samples as one binary COPY stream.
    public static byte[] rows(List<Sample> samples) {
        CopyBuffer buffer = new CopyBuffer(CHUNK_BYTES);
        samples.forEach(sample -> add(sample, buffer));
        return buffer.finish();
    }

    private static void add(Sample sample, CopyBuffer buffer) {
        Sample.Progress progress = sample.progress();
        buffer.row(COLUMN_COUNT);
        buffer.text(sample.cluster().name());
        buffer.int4(sample.primary().value());
        buffer.int4(sample.standby().value());
        buffer.timestamptz(sample.at());
        buffer.timestamptz(progress.applied());
        buffer.lsn(progress.primaryAt());
        buffer.lsn(progress.standbyAt());
        buffer.int8(progress.replicationLag());
        buffer.int8(progress.applyLag());
    }

    public static List<HistorySample> read(Connection connection, Range range) throws SQLException {
        Resolution resolution = availableResolution(connection, range);
        Sql.TypedParameter standby =
                Sql.nullable(Types.INTEGER, range.standby().map(NodeId::value).orElse(null));
        Instant from = range.from().truncatedTo(resolution.unit);
        return Sql.of(resolution.sql, range.cluster().name(), standby, standby, from, range.to(), range.limit())
                .list(connection, SampleTable::sample)
                .reversed();
    }

    /// Falls back to a coarser table if the finer one does not cover the period.
    private static Resolution availableResolution(Connection connection, Range range) throws SQLException {
        Resolution preferred = range.resolution();
        if (preferred == Resolution.SAMPLES
                && Partitions.isIndexed(connection, range.to())
                && !range.from().isBefore(Partitions.completeSince(connection, PartitionedTable.SAMPLES))) {
            return preferred;
        }
        return preferred == Resolution.HOURS
                        || range.from().isBefore(Partitions.completeSince(connection, PartitionedTable.MINUTES))
                ? Resolution.HOURS
                : Resolution.MINUTES;
    }

    private static HistorySample sample(ResultSet row) throws SQLException {
        return new HistorySample(
                row.getObject(1, OffsetDateTime.class).toInstant(),
                new NodeId(row.getInt(2)),
                new NodeId(row.getInt(3)),
                row.getObject(4, Long.class),
                row.getObject(5, Long.class));
    }
}
