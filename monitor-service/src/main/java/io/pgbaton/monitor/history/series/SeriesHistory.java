package io.pgbaton.monitor.history.series;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.history.History;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.history.table.PartitionedTable;
import io.pgbaton.monitor.history.table.Partitions;
import io.pgbaton.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads time series. The database aggregates the coarsest table with enough resolution, so a query for three
/// months costs about the same as one for a day.
@ApplicationScoped
public class SeriesHistory {

    private static final long MINUTE = 60;
    private static final long HOUR = 3_600;

    private static final String LAGS = """
            SELECT standby_node_id, primary_node_id, floor(date_part('epoch', %1$s) / ?)::bigint * ?,
                   max(replication_lag%2$s + coalesce(apply_lag%2$s, 0)), max(apply_lag%2$s),
                   (max(last_wal_standby_location) - '0/0')::bigint, (max(last_wal_primary_location) - '0/0')::bigint
              FROM %3$s
             WHERE cluster = ? AND %1$s >= ? AND %1$s < ?
             GROUP BY 1, 2, 3
            """;
    private static final String SAMPLES = LAGS.formatted(
            "last_monitor_time",
            "",
            "(SELECT * FROM repmgr.samples UNION ALL SELECT * FROM repmgr.samples_before) AS samples");
    private static final String MINUTES = LAGS.formatted("since", "_max", "repmgr.lag_by_minute");
    private static final String HOURS = LAGS.formatted("since", "_max", "repmgr.lag_by_hour");

    private static final String DISKS = """
            SELECT node_id, floor(date_part('epoch', at) / ?)::bigint * ?, min(disk_free), max(disk_size), max(retained_wal)
              FROM repmgr.server_samples
             WHERE cluster = ? AND at >= ? AND at < ?
             GROUP BY 1, 2
            """;

    private final HistoryDatabase database;

    public SeriesHistory(HistoryDatabase database) {
        this.database = database;
    }

    /// Reads a cluster's series. `names` resolves node names; the history may include nodes that have since been
    /// removed.
    public ClusterSeries read(ClusterId cluster, SeriesSpan span, Function<NodeId, String> names)
            throws History.Unavailable {
        try {
            return database.transact(connection -> read(connection, cluster, span, names));
        } catch (SQLException e) {
            throw new History.Unavailable(e);
        }
    }

    private static ClusterSeries read(
            Connection connection, ClusterId cluster, SeriesSpan requested, Function<NodeId, String> names)
            throws SQLException {
        SeriesSpan span = requested.atLeast(finestStepSeconds(connection, requested));
        Map<NodeId, NodePoints> nodes = new TreeMap<>();
        readLags(connection, cluster, span, nodes);
        readDisks(connection, cluster, span, nodes);
        return new ClusterSeries(
                span.from(),
                span.to(),
                span.stepSeconds(),
                nodes.entrySet().stream()
                        .map(node -> node.getValue().of(node.getKey(), names.apply(node.getKey()), span.stepSeconds()))
                        .toList());
    }

    /// Returns the finest available resolution. Samples are kept for hours and minutes for weeks, and a large
    /// fleet's samples have no index by cluster.
    private static long finestStepSeconds(Connection connection, SeriesSpan span) throws SQLException {
        if (span.stepSeconds() >= HOUR
                || span.from().isBefore(Partitions.completeSince(connection, PartitionedTable.MINUTES))) {
            return HOUR;
        }
        return span.stepSeconds() >= MINUTE
                        || span.from().isBefore(Partitions.completeSince(connection, PartitionedTable.SAMPLES))
                        || !Partitions.isIndexed(connection, span.to())
                ? MINUTE
                : 1;
    }

    private static void readLags(
            Connection connection, ClusterId cluster, SeriesSpan span, Map<NodeId, NodePoints> nodes)
            throws SQLException {
        String sql = span.stepSeconds() >= HOUR ? HOURS : span.stepSeconds() >= MINUTE ? MINUTES : SAMPLES;
        query(sql, cluster, span).forEach(connection, row -> {
            long second = row.getLong(3);
            NodePoints standby = of(nodes, row.getInt(1));
            standby.addLag(second, number(row, 4), number(row, 5));
            standby.addWritten(second, number(row, 6));
            of(nodes, row.getInt(2)).addWritten(second, number(row, 7));
        });
    }

    private static void readDisks(
            Connection connection, ClusterId cluster, SeriesSpan span, Map<NodeId, NodePoints> nodes)
            throws SQLException {
        query(DISKS, cluster, span).forEach(connection, row -> {
            NodePoints.Disk disk = new NodePoints.Disk(number(row, 3), number(row, 4), number(row, 5));
            of(nodes, row.getInt(1)).addDisk(row.getLong(2), disk);
        });
    }

    private static Sql query(String sql, ClusterId cluster, SeriesSpan span) {
        return Sql.of(sql, span.stepSeconds(), span.stepSeconds(), cluster.name(), span.firstStep(), span.to());
    }

    private static NodePoints of(Map<NodeId, NodePoints> nodes, int node) {
        return nodes.computeIfAbsent(new NodeId(node), _ -> new NodePoints());
    }

    private static @Nullable Long number(ResultSet row, int column) throws SQLException {
        return row.getObject(column, Long.class);
    }
}
