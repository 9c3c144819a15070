package io.pgbaton.cli.node;

import io.pgbaton.cli.client.AgentClient;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Csv;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton node status`: shows the details of one node.
@Command(
        name = "status",
        description = {
            "Shows the detailed status of one node. The data comes from the monitor service and, if it is reachable, from the node's agent.",
            "The default node is the one in this host's agent.conf."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton node status -f /etc/pgbaton/agent.conf",
            "  pgbaton node status --cluster orders --node-name orders-2",
            "  pgbaton node status --cluster orders --node-id 2 --json"
        })
public final class NodeStatusCommand implements Verb {

    @Mixin
    private NodeStatusSelector selector = new NodeStatusSelector();

    @ArgGroup
    private Format format = new Format();

    static final class Format {
        @Option(names = "--csv", description = "Print \"key\",\"value\" lines in repmgr's CSV format")
        boolean csv;

        @Option(names = "--json", description = "Print the node's status as JSON")
        boolean json;
    }

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call(Session session) {
        ClusterStatus cluster = session.monitor().cluster(session.requiredCluster());
        NodeStatus node = selector.select(cluster, session);
        NodeReport report = new NodeReport(cluster, node);
        print(session, report, node);
        return report.issues().isEmpty() ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }

    private void print(Session session, NodeReport report, NodeStatus node) {
        if (format.json) {
            session.printJson(node);
            return;
        }
        AgentClient agent = session.agent(node.profile());
        List<NodeReport.Line> lines = report.lines(agent.url(), NodeStatusSelector.queryAgent(agent, session));
        if (format.csv) {
            session.print(Csv.quotedLine("Node name", node.profile().name()));
            session.print(Csv.quotedLine("Node ID", node.node()));
            lines.forEach(line -> session.print(line.csv()));
            return;
        }
        session.print("Node \"" + node.profile().name() + "\":");
        lines.forEach(line -> session.print("\t" + line.key() + ": " + line.value()));
        session.printIssues(report.issues());
    }
}
