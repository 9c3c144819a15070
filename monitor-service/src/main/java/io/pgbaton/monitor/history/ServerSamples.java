package io.pgbaton.monitor.history;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.history.table.PartitionedTable;
import io.pgbaton.monitor.history.table.Partitions;
import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Writes one row per server to `repmgr.server_samples` every five minutes. A server is added as soon as it reports
/// its vitals, and rows written by another monitor are kept.
final class ServerSamples {

    private static final long PERIOD_SECONDS = 300;

    private final HistoryDatabase database;
    private final Set<Server> written = new HashSet<>();
    private Instant period = Instant.EPOCH;

    private record Server(ClusterId cluster, NodeId node) {}

    private record Row(Server server, ServerVitals vitals) {

        @Nullable
        Long free() {
            return vitals.volumes().isEmpty()
                    ? null
                    : (Long) vitals.volumes().getFirst().free();
        }

        @Nullable
        Long size() {
            return vitals.volumes().isEmpty()
                    ? null
                    : (Long) vitals.volumes().getFirst().size();
        }

        @Nullable
        Long retained() {
            return vitals.slots().stream()
                    .map(ServerVitals.Slot::retained)
                    .max(Long::compare)
                    .orElse(null);
        }
    }

    ServerSamples(HistoryDatabase database) {
        this.database = database;
    }

    void sync(List<ClusterSnapshot> fleet, Instant now) throws SQLException {
        Instant current = Instant.ofEpochSecond(now.getEpochSecond() / PERIOD_SECONDS * PERIOD_SECONDS);
        if (!current.equals(period)) {
            period = current;
            written.clear();
        }
        List<Row> rows = fleet.stream()
                .flatMap(cluster -> cluster.nodes().stream()
                        .map(node -> new Server(cluster.state().cluster(), node))
                        .filter(server -> !written.contains(server))
                        .flatMap(server ->
                                cluster.vitals(server.node()).stream().map(vitals -> new Row(server, vitals))))
                .toList();
        if (!rows.isEmpty()) {
            database.transact(connection -> write(connection, rows));
            rows.forEach(row -> written.add(row.server()));
        }
    }

    private int write(Connection connection, List<Row> rows) throws SQLException {
        Partitions.create(connection, List.of(PartitionedTable.SERVERS.at(period)));
        String sql = """
                INSERT INTO repmgr.server_samples (cluster, node_id, at, disk_free, disk_size, retained_wal)
                SELECT cluster, node_id, ?::timestamptz, disk_free, disk_size, retained_wal
                  FROM unnest(?::text[], ?::int[], ?::bigint[], ?::bigint[], ?::bigint[])
                       AS s (cluster, node_id, disk_free, disk_size, retained_wal)
                ON CONFLICT DO NOTHING
                """;
        return Sql.of(
                        sql,
                        period,
                        Sql.array("text", rows, row -> row.server().cluster().name()),
                        Sql.array("int4", rows, row -> row.server().node().value()),
                        Sql.array("int8", rows, Row::free),
                        Sql.array("int8", rows, Row::size),
                        Sql.array("int8", rows, Row::retained))
                .update(connection);
    }
}
