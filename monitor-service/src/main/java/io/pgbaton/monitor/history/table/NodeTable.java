package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Collection;
import java.util.List;

/// Writes `repmgr.nodes`. The table holds only the current state, so rows are overwritten.
public final class NodeTable {

    private NodeTable() {}

    /// All rows of one cluster.
    public record ClusterRows(ClusterId cluster, List<NodeRow> rows) {}

    public static long write(Connection connection, Collection<ClusterRows> changed) throws SQLException {
        upsert(connection, changed);
        deleteRemoved(connection, changed);
        return changed.stream().mapToLong(cluster -> cluster.rows().size()).sum();
    }

    private static void upsert(Connection connection, Collection<ClusterRows> changed) throws SQLException {
        String sql = """
                INSERT INTO repmgr.nodes AS n (cluster, node_id, upstream_node_id, active, node_name, type, location,
                                               priority, conninfo, repluser, slot_name, config_file)
                VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, NULL, '')
                ON CONFLICT (cluster, node_id) DO UPDATE SET
                    upstream_node_id = EXCLUDED.upstream_node_id, active = EXCLUDED.active,
                    node_name = EXCLUDED.node_name, type = EXCLUDED.type, location = EXCLUDED.location,
                    priority = EXCLUDED.priority, conninfo = EXCLUDED.conninfo, repluser = EXCLUDED.repluser
                """;
        try (PreparedStatement insert = connection.prepareStatement(sql)) {
            for (ClusterRows cluster : changed) {
                for (NodeRow row : cluster.rows()) {
                    add(insert, row);
                }
            }
            insert.executeBatch();
        }
    }

    private static void add(PreparedStatement insert, NodeRow row) throws SQLException {
        NodeId upstream = row.upstream();
        Sql.addBatch(
                insert,
                row.cluster().name(),
                row.node().value(),
                Sql.nullable(Types.INTEGER, upstream == null ? null : upstream.value()),
                row.registered().active(),
                row.profile().name(),
                row.registered().type(),
                row.profile().election().location(),
                row.profile().election().priority(),
                row.conninfo(),
                row.replicationUser());
    }

    /// Deletes the nodes that have left their cluster.
    private static void deleteRemoved(Connection connection, Collection<ClusterRows> changed) throws SQLException {
        String sql = "DELETE FROM repmgr.nodes WHERE cluster = ? AND node_id <> ALL (?)";
        try (PreparedStatement delete = connection.prepareStatement(sql)) {
            for (ClusterRows cluster : changed) {
                Sql.TypedParameter kept =
                        Sql.array("int4", cluster.rows(), row -> row.node().value());
                Sql.addBatch(delete, cluster.cluster().name(), kept);
            }
            delete.executeBatch();
        }
    }
}
