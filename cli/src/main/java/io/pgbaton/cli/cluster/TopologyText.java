package io.pgbaton.cli.cluster;

import io.pgbaton.cli.output.Terminal;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.fleet.Topology;
import java.io.PrintWriter;
import java.util.Locale;

/// Prints a replication topology as a text tree.
record TopologyText(PrintWriter out, Terminal terminal) {

    void print(ClusterStatus status) {
        out.println(status.cluster() + "  " + status.health().name().toLowerCase(Locale.ROOT) + ", term "
                + status.standing().term());
        Topology.of(status).roots().forEach(root -> print(root, "", ""));
    }

    /// Prints a node after `prefix`, and its downstream nodes after `childPrefix`.
    private void print(Topology.Branch branch, String prefix, String childPrefix) {
        NodeStatus node = branch.node();
        out.println(terminal.line(ClusterRows.color(node), prefix + describe(node)));
        for (int each = 0; each < branch.standbys().size(); each++) {
            boolean last = each == branch.standbys().size() - 1;
            print(
                    branch.standbys().get(each),
                    childPrefix + (last ? "└── " : "├── "),
                    childPrefix + (last ? "    " : "│   "));
        }
    }

    private static String describe(NodeStatus node) {
        String summary = node.status().strip() + " " + node.profile().name() + " (ID " + node.node() + ")";
        return switch (node.role()) {
            case PRIMARY -> summary + ", primary";
            case STANDBY -> summary + ", " + lagText(node);
            case WITNESS -> summary + ", witness";
        };
    }

    private static String lagText(NodeStatus node) {
        String lag = ClusterRows.lag(node.reported().position());
        return lag.equals("?") ? "lag unknown" : lag + " behind";
    }
}
