package io.pgbaton.cli.node;

import io.pgbaton.cli.client.AgentClient;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Csv;
import io.pgbaton.cli.output.JsonText;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import java.io.PrintWriter;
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

    private final Session session;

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

    public NodeStatusCommand(Session session) {
        this.session = session;
    }

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call() {
        ClusterStatus cluster = session.monitor().cluster(session.requiredCluster());
        NodeStatus node = selector.select(cluster, session);
        NodeReport report = new NodeReport(cluster, node);
        print(report, node);
        return report.issues().isEmpty() ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }

    private void print(NodeReport report, NodeStatus node) {
        PrintWriter out = session.screen().out();
        if (format.json) {
            out.println(JsonText.of(node));
            return;
        }
        AgentClient agent = session.agent(node.profile());
        List<NodeReport.Line> lines = report.lines(agent.url(), NodeStatusSelector.queryAgent(agent, session));
        if (format.csv) {
            out.println(Csv.quotedLine("Node name", node.profile().name()));
            out.println(Csv.quotedLine("Node ID", node.node()));
            lines.forEach(line -> out.println(line.csv()));
            return;
        }
        out.println("Node \"" + node.profile().name() + "\":");
        lines.forEach(line -> out.println("\t" + line.key() + ": " + line.value()));
        if (!report.issues().isEmpty() && !session.isTerse()) {
            out.println();
            out.println("WARNING: following issues were detected");
            report.issues().forEach(issue -> out.println("  - " + issue));
        }
    }
}
