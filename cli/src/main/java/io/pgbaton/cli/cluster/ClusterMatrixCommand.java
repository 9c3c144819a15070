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

/// `pgbaton cluster matrix`: tests connectivity between nodes by querying each agent directly.
@Command(
        name = "matrix",
        description = {
            "Tests connectivity between all nodes of a cluster. Each agent logs in to every PostgreSQL server, contacts every agent, and reports the reason for any failure. Nothing is changed, and SSH is not required.",
            "Rows are source nodes and columns are target nodes: * is reachable, x is unreachable, ? is unknown."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster matrix orders",
            "  pgbaton cluster matrix orders --csv",
            "  pgbaton cluster matrix -f /etc/pgbaton/agent.conf --json"
        })
public final class ClusterMatrixCommand implements Verb {

    private final Session session;

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @ArgGroup
    private ConnectivityMatrix.Format format = new ConnectivityMatrix.Format();

    public ClusterMatrixCommand(Session session) {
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
        return new ConnectivityMatrix(members, new ConnectivityQuery(clusterId, members).direct())
                .show(format, session);
    }
}
