package io.pgbaton.fleet.client;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The IDs of the rows that exist on one node at the end of a run.
public record SurvivingRows(String node, Set<Long> ids) {

    public SurvivingRows {
        ids = Set.copyOf(ids);
    }

    public static SurvivingRows on(NodePlan node, ServerClient servers) {
        return on(node, servers, WriteClient.TABLE);
    }

    public static SurvivingRows on(NodePlan node, ServerClient servers, String table) {
        Set<Long> ids = new HashSet<>();
        try (Connection connection = servers.connect(node, Secrets.APP, Secrets.APP);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT id FROM " + table)) {
            while (rows.next()) {
                ids.add(rows.getLong(1));
            }
        } catch (SQLException e) {
            throw new FleetException("Cannot read the rows on " + node.label() + ": " + e.getMessage(), e);
        }
        return new SurvivingRows(node.name(), ids);
    }

    /// Returns the acknowledged rows that do not exist on the node.
    public List<AcknowledgedRow> lost(List<AcknowledgedRow> acknowledged) {
        return acknowledged.stream().filter(row -> !ids.contains(row.id())).toList();
    }
}
