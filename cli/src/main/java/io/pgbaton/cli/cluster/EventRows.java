package io.pgbaton.cli.cluster;

import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Csv;
import io.pgbaton.cli.output.Table;
import io.pgbaton.cli.output.Times;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.NodeId;
import java.util.ArrayList;
import java.util.List;

/// Formats `cluster event`: the cluster name, followed by repmgr's columns.
record EventRows(List<ClusterStatus> fleet, Times times) {

    Table table(List<ClusterEvent> events, boolean compact) {
        Table table = compact
                ? new Table("Cluster", "Node ID", "Name", "Event", "OK", "Timestamp")
                : new Table("Cluster", "Node ID", "Name", "Event", "OK", "Timestamp", "Details");
        for (ClusterEvent event : events) {
            List<String> cells = new ArrayList<>(List.of(
                    event.cluster().name(),
                    nodeOf(event),
                    nameOf(event),
                    event.subject().kind(),
                    ok(event),
                    times.second(event.at())));
            if (!compact) {
                cells.add(event.outcome().details());
            }
            table.row(color(event), cells);
        }
        return table;
    }

    /// Returns a line in repmgr's CSV format, which has no details column.
    String csv(ClusterEvent event) {
        return Csv.line(
                nodeOf(event), nameOf(event), event.subject().kind(), ok(event), times.withoutOffset(event.at()));
    }

    private static String nodeOf(ClusterEvent event) {
        NodeId node = event.subject().node();
        return node == null ? "" : node.toString();
    }

    private String nameOf(ClusterEvent event) {
        NodeId node = event.subject().node();
        if (node == null) {
            return "";
        }
        return fleet.stream()
                .filter(cluster -> cluster.cluster().equals(event.cluster()))
                .findFirst()
                .map(cluster -> ClusterRows.nameOf(cluster, node))
                .orElse("");
    }

    private static String ok(ClusterEvent event) {
        return event.outcome().successful() ? "t" : "f";
    }

    private static Color color(ClusterEvent event) {
        return switch (event.outcome().severity()) {
            case INFO, NOTICE -> Color.NONE;
            case WARNING -> Color.WARNING;
            case ERROR, CRITICAL -> Color.BAD;
        };
    }
}
