package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.diagnose.FindingKey;
import io.pgbaton.monitor.diagnose.OpenFinding;
import io.pgbaton.monitor.diagnose.check.ClusterFinding;
import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads and writes `repmgr.findings`, which holds open and resolved findings.
public final class FindingTable {

    private static final int WHOLE_CLUSTER = 0;

    private FindingTable() {}

    public static List<OpenFinding> open(Connection connection) throws SQLException {
        return Sql.of("""
                SELECT finding_id, cluster, finding, node_id, thing, severity, opened, details
                  FROM repmgr.findings WHERE resolved IS NULL ORDER BY opened, finding_id
                """).list(connection, row -> {
            int node = row.getInt(4);
            return new OpenFinding(
                    row.getString(1),
                    new ClusterId(row.getString(2)),
                    new FindingKey(row.getString(3), node == WHOLE_CLUSTER ? null : new NodeId(node), row.getString(5)),
                    Severity.valueOf(row.getString(6)),
                    Sql.instant(row, "opened"),
                    row.getString(8));
        });
    }

    /// Returns false if another monitor has already opened the finding.
    public static boolean open(Connection connection, OpenFinding finding, ClusterFinding.@Nullable Measurement figure)
            throws SQLException {
        String sql = """
                INSERT INTO repmgr.findings (finding_id, cluster, finding, node_id, thing, severity, details, opened,
                                             figure, threshold)
                VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                ON CONFLICT DO NOTHING
                """;
        NodeId node = finding.key().node();
        Sql insert = Sql.of(
                sql,
                finding.id(),
                finding.cluster().name(),
                finding.key().finding(),
                node == null ? WHOLE_CLUSTER : node.value(),
                finding.key().thing(),
                finding.severity().name(),
                finding.sentence(),
                finding.opened(),
                Sql.nullable(Types.DOUBLE, figure == null ? null : figure.value()),
                Sql.nullable(Types.DOUBLE, figure == null ? null : figure.limit()));
        return insert.update(connection) == 1;
    }

    /// Returns false if another monitor has already resolved the finding.
    public static boolean resolve(Connection connection, OpenFinding finding, Instant at) throws SQLException {
        String sql = "UPDATE repmgr.findings SET resolved = ? WHERE finding_id = ? AND resolved IS NULL";
        return Sql.of(sql, at, finding.id()).update(connection) == 1;
    }

    /// Returns the value measured when the finding opened, or null if there is none.
    public static ClusterFinding.@Nullable Measurement figure(Connection connection, OpenFinding finding)
            throws SQLException {
        String sql = "SELECT figure, threshold FROM repmgr.findings WHERE finding_id = ? AND figure IS NOT NULL";
        return Sql.of(sql, finding.id())
                .find(connection, row -> new ClusterFinding.Measurement(row.getDouble(1), row.getDouble(2), true))
                .orElse(null);
    }
}
