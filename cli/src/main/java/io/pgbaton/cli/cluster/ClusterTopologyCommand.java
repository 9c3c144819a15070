package io.pgbaton.cli.cluster;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.ClusterSelector;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.Topology;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton cluster topology`: shows the replication tree.
@Command(
        name = "topology",
        description = {
            "Shows the replication topology as a tree, with the primary first and each standby below its upstream node.",
            "Status markers: * running primary, ! role differs from the registered role, ? unreachable or unknown, - failed."
        },
        footer = {"", "Examples:", "  pgbaton cluster topology orders", "  pgbaton cluster topology orders --json"})
public final class ClusterTopologyCommand implements Verb {

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Option(
            names = "--json",
            description = "Print the tree as JSON: the cluster, then the root nodes with their standbys")
    private boolean json;

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call(Session session) {
        ClusterStatus status = session.monitor().cluster(cluster.required(session));
        PrintWriter out = session.screen().out();
        if (json) {
            session.printJson(Topology.of(status));
        } else {
            new TopologyText(out, session.screen().terminal()).print(status);
        }
        return ClusterIssues.of(status).isEmpty() ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }
}
