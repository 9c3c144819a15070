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

/// `pgbaton cluster matrix` and `cluster crosscheck`: test the connectivity between nodes.
public abstract class ConnectivityCommand implements Verb {

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @ArgGroup
    private ConnectivityMatrix.Format format = new ConnectivityMatrix.Format();

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call(Session session) {
        ClusterId clusterId = cluster.required(session);
        List<ProbedNode> members = ProbedNode.of(clusterId, session);
        return new ConnectivityMatrix(members, results(new ConnectivityQuery(clusterId, members)))
                .show(format, session);
    }

    abstract List<ConnectivityResult> results(ConnectivityQuery query);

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
    public static final class Matrix extends ConnectivityCommand {
        @Override
        List<ConnectivityResult> results(ConnectivityQuery query) {
            return query.direct();
        }
    }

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
    public static final class Crosscheck extends ConnectivityCommand {
        @Override
        List<ConnectivityResult> results(ConnectivityQuery query) {
            return query.crosscheck();
        }
    }
}
