package io.pgbaton.cli.cluster;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.ClusterSelector;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.id.ClusterId;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `pgbaton cluster crosscheck`: tests connectivity between nodes, and also queries each agent through the others.
@Command(
        name = "crosscheck",
        description = {
            "Tests connectivity between all nodes, like cluster matrix, but also queries each agent through every other agent. This covers nodes that are unreachable from this host. If results differ, the best one is shown.",
            "Rows are source nodes and columns are target nodes: * is reachable, x is unreachable, ? is unknown."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster crosscheck orders",
            "  pgbaton cluster crosscheck orders --csv",
            "  pgbaton cluster crosscheck -f /etc/pgbaton/agent.conf --json"
        })
public final class ClusterCrosscheckCommand implements Verb {

    private final Session session;

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @ArgGroup
    private ConnectivityMatrix.Format format = new ConnectivityMatrix.Format();

    public ClusterCrosscheckCommand(Session session) {
        this.session = session;
    }

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call() {
        ClusterId clusterId = cluster.required(session);
        List<ProbedNode> members = ProbedNode.of(clusterId, session);
        return new ConnectivityMatrix(members, new ConnectivityQuery(clusterId, members).crosscheck())
                .show(format, session);
    }
}
