package io.pgbaton.monitor.history;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.history.table.NodeRow;
import io.pgbaton.monitor.history.table.NodeTable;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Keeps `repmgr.nodes` in sync with the fleet state. It writes only the clusters that changed since the last
/// successful write, so a database outage needs no special handling.
public final class NodeTableSync {

    private final HistoryDatabase database;
    private final Map<ClusterId, List<NodeRow>> written = new HashMap<>();

    public NodeTableSync(HistoryDatabase database) {
        this.database = database;
    }

    public void sync(List<ClusterSnapshot> fleet) throws SQLException {
        List<NodeTable.ClusterRows> changed = new ArrayList<>();
        for (ClusterSnapshot now : fleet) {
            ClusterId cluster = now.state().cluster();
            List<NodeRow> rows = NodeRow.of(now);
            // Without a view, the membership is unknown rather than empty.
            if (now.view().version() > 0 && !rows.equals(written.get(cluster))) {
                changed.add(new NodeTable.ClusterRows(cluster, rows));
            }
        }
        if (!changed.isEmpty()) {
            database.transact(connection -> NodeTable.write(connection, changed));
            changed.forEach(cluster -> written.put(cluster.cluster(), cluster.rows()));
        }
    }
}
