package io.pgbaton.cli.reach;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.ClusterChoice;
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
    private ClusterChoice cluster = new ClusterChoice();

    @ArgGroup
    private Matrix.Form form = new Matrix.Form();

    public ClusterCrosscheckCommand(Session session) {
        this.session = session;
    }

    @Override
    public List<ExitCode> endings() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call() {
        ClusterId meant = cluster.in(session);
        List<Member> members = Member.of(meant, session);
        return new Matrix(members, new ReachQuery(meant, members).crosswise()).show(form, session);
    }
}
