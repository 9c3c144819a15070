package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.id.ClusterId;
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
                    bind(insert, row);
                    insert.addBatch();
                }
            }
            insert.executeBatch();
        }
    }

    private static void bind(PreparedStatement insert, NodeRow row) throws SQLException {
        insert.setString(1, row.cluster().name());
        insert.setInt(2, row.node().value());
        if (row.upstream() == null) {
            insert.setNull(3, Types.INTEGER);
        } else {
            insert.setInt(3, row.upstream().value());
        }
        insert.setBoolean(4, row.registered().active());
        insert.setString(5, row.profile().name());
        insert.setString(6, row.registered().type());
        insert.setString(7, row.profile().election().location());
        insert.setInt(8, row.profile().election().priority());
        insert.setString(9, row.conninfo());
        insert.setString(10, row.replicationUser());
    }

    /// Deletes the nodes that have left their cluster.
    private static void deleteRemoved(Connection connection, Collection<ClusterRows> changed) throws SQLException {
        String sql = "DELETE FROM repmgr.nodes WHERE cluster = ? AND node_id <> ALL (?)";
        try (PreparedStatement delete = connection.prepareStatement(sql)) {
            for (ClusterRows cluster : changed) {
                Object[] kept =
                        cluster.rows().stream().map(row -> row.node().value()).toArray();
                delete.setString(1, cluster.cluster().name());
                delete.setArray(2, connection.createArrayOf("int4", kept));
                delete.addBatch();
            }
            delete.executeBatch();
        }
    }
}
