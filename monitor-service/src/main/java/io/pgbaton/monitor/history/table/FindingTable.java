package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.diagnose.FindingKey;
import io.pgbaton.monitor.diagnose.OpenFinding;
import io.pgbaton.monitor.diagnose.check.ClusterFinding;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads and writes `repmgr.findings`, which holds open and resolved findings.
public final class FindingTable {

    private static final int WHOLE_CLUSTER = 0;

    private FindingTable() {}

    public static List<OpenFinding> open(Connection connection) throws SQLException {
        String sql = """
                SELECT finding_id, cluster, finding, node_id, thing, severity, opened, details
                  FROM repmgr.findings WHERE resolved IS NULL ORDER BY opened, finding_id
                """;
        try (PreparedStatement query = connection.prepareStatement(sql);
                ResultSet rows = query.executeQuery()) {
            List<OpenFinding> open = new ArrayList<>();
            while (rows.next()) {
                int node = rows.getInt(4);
                open.add(new OpenFinding(
                        rows.getString(1),
                        new ClusterId(rows.getString(2)),
                        new FindingKey(
                                rows.getString(3), node == WHOLE_CLUSTER ? null : new NodeId(node), rows.getString(5)),
                        Severity.valueOf(rows.getString(6)),
                        rows.getObject(7, OffsetDateTime.class).toInstant(),
                        rows.getString(8)));
            }
            return open;
        }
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
        try (PreparedStatement insert = connection.prepareStatement(sql)) {
            NodeId node = finding.key().node();
            insert.setString(1, finding.id());
            insert.setString(2, finding.cluster().name());
            insert.setString(3, finding.key().finding());
            insert.setInt(4, node == null ? WHOLE_CLUSTER : node.value());
            insert.setString(5, finding.key().thing());
            insert.setString(6, finding.severity().name());
            insert.setString(7, finding.sentence());
            insert.setObject(8, finding.opened().atOffset(ZoneOffset.UTC));
            insert.setObject(9, figure == null ? null : figure.value(), Types.DOUBLE);
            insert.setObject(10, figure == null ? null : figure.limit(), Types.DOUBLE);
            return insert.executeUpdate() == 1;
        }
    }

    /// Returns false if another monitor has already resolved the finding.
    public static boolean resolve(Connection connection, OpenFinding finding, Instant at) throws SQLException {
        String sql = "UPDATE repmgr.findings SET resolved = ? WHERE finding_id = ? AND resolved IS NULL";
        try (PreparedStatement update = connection.prepareStatement(sql)) {
            update.setObject(1, at.atOffset(ZoneOffset.UTC));
            update.setString(2, finding.id());
            return update.executeUpdate() == 1;
        }
    }

    /// Returns the value measured when the finding opened, or null if there is none.
    public static ClusterFinding.@Nullable Measurement figure(Connection connection, OpenFinding finding)
            throws SQLException {
        String sql = "SELECT figure, threshold FROM repmgr.findings WHERE finding_id = ? AND figure IS NOT NULL";
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setString(1, finding.id());
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? new ClusterFinding.Measurement(row.getDouble(1), row.getDouble(2), true) : null;
            }
        }
    }
}
