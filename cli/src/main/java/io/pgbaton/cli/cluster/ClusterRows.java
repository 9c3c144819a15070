package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.StatusCodes;
import io.pgbaton.cli.output.Amounts;
import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Table;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Formats `cluster show`: repmgr's columns, plus cluster, term, lag and lease.
final class ClusterRows {

    private ClusterRows() {}

    static Table table(List<ClusterStatus> clusters, boolean compact) {
        List<String> names =
                new ArrayList<>(List.of("Cluster", "ID", "Name", "Role", "Status", "Upstream", "Location"));
        names.addAll(
                compact
                        ? List.of("Prio.", "TLI", "Term", "Lag", "Lease")
                        : List.of("Priority", "Timeline", "Term", "Lag", "Lease", "Connection string", "Version"));
        Table table = new Table(names.toArray(String[]::new));
        for (ClusterStatus cluster : clusters) {
            for (NodeStatus node : cluster.nodes()) {
                List<String> cells = new ArrayList<>(cells(cluster, node));
                if (!compact) {
                    cells.add(node.profile().address().conninfo());
                    cells.add(node.profile().software().agent());
                }
                table.row(color(node), cells);
            }
        }
        return table;
    }

    /// Returns repmgr's `node_id,availability,recovery`. Availability is 0 or -1. Recovery is 0 for a primary, 1
    /// for a standby and -1 if unknown.
    static List<String> csv(ClusterStatus cluster) {
        return cluster.nodes().stream()
                .map(node -> node.node() + (isAvailable(node) ? ",0," + recovery(node) : ",-1,-1"))
                .toList();
    }

    private static List<String> cells(ClusterStatus cluster, NodeStatus node) {
        NodeStatus.@Nullable Position position = node.reported().position();
        return List.of(
                cluster.cluster().name(),
                node.node().toString(),
                node.profile().name(),
                node.role().name().toLowerCase(Locale.ROOT),
                node.status(),
                upstream(cluster, node),
                node.profile().election().location(),
                Integer.toString(node.profile().election().priority()),
                position == null ? "?" : Objects.toString(position.timeline(), "?"),
                cluster.standing().term().toString(),
                node.role() == Role.STANDBY ? lag(position) : "",
                Objects.toString(node.reported().lease(), ""));
    }

    /// Uses repmgr's markers: `?` if the node is unreachable, and `!` if it is running but not streaming.
    private static String upstream(ClusterStatus cluster, NodeStatus node) {
        if (node.role() != Role.STANDBY) {
            return "";
        }
        NodeStatus.@Nullable Position position = node.reported().position();
        NodeId from = position == null ? null : position.upstream();
        if (from != null && isAvailable(node)) {
            return nameOf(cluster, from);
        }
        NodeId expected = from == null ? cluster.primary() : from;
        if (expected == null || expected.equals(node.node())) {
            return isAvailable(node) ? "!" : "?";
        }
        return (isAvailable(node) ? "! " : "? ") + nameOf(cluster, expected);
    }

    static String nameOf(ClusterStatus cluster, NodeId node) {
        return cluster.nodes().stream()
                .filter(one -> one.node().equals(node))
                .findFirst()
                .map(one -> one.profile().name())
                .orElse("node " + node);
    }

    static String lag(NodeStatus.@Nullable Position position) {
        if (position == null || position.lagBytes() == null) {
            return "?";
        }
        String bytes = Amounts.bytes(position.lagBytes());
        Long millis = position.lagMillis();
        return millis == null || millis == 0 ? bytes : bytes + ", " + Amounts.millis(millis);
    }

    static boolean isAvailable(NodeStatus node) {
        return node.reported().state() == ServerState.RUNNING
                && !StatusCodes.state(node).isUnavailable();
    }

    private static int recovery(NodeStatus node) {
        return switch (node.reported().role()) {
            case PRIMARY -> 0;
            case STANDBY -> 1;
            case WITNESS -> 0;
            case null -> -1;
        };
    }

    static Color color(NodeStatus node) {
        NodeStatus.State state = StatusCodes.state(node);
        if (state.runsAsRegistered()) {
            return node.role() == Role.STANDBY ? Color.NONE : Color.GOOD;
        }
        return state == NodeStatus.State.FAILED ? Color.BAD : Color.WARNING;
    }
}
