package io.pgbaton.cli.node;

import io.pgbaton.cli.client.AgentClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Csv;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.NodeId;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton node status`: shows the details of one node.
@Command(
        name = "status",
        description = {
            "Shows the detailed status of one node. The data comes from the monitor service and, if it is reachable, from the node's agent.",
            "The default node is the one in this host's agent.conf. If the monitor service or Kafka is unavailable, the text output for that node comes from its agent alone."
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

    @Option(names = "--local", description = "Query only the agent on this host")
    private boolean local;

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
        if (local) {
            session.requiredAgentConf();
            if (!selector.selectsLocalNode(session)) {
                throw CommandFailed.badConfig("--local applies only to the node in this host's agent.conf");
            }
            return print(session, LocalNodeStatus.query(session));
        }
        ClusterStatus cluster;
        try {
            cluster = session.monitor().cluster(session.requiredCluster());
        } catch (CommandFailed e) {
            LocalNodeStatus status = fallback(session).orElseThrow(() -> e);
            session.progress(e.line());
            return print(session, status);
        }
        NodeStatus node = selector.select(cluster, session);
        NodeReport report = new NodeReport(cluster, node);
        Optional<LocalNodeStatus> fresher =
                report.issues().isEmpty() ? Optional.empty() : fallback(session).filter(LocalNodeStatus::lacksKafka);
        if (fresher.isPresent()) {
            return print(session, fresher.get());
        }
        if (format.json) {
            session.printJson(node);
        } else {
            AgentClient agent = session.agent(node.profile());
            print(
                    session,
                    node.profile().name(),
                    node.node(),
                    report.lines(agent.url(), NodeStatusSelector.queryAgent(agent, session)),
                    report.issues());
        }
        return report.issues().isEmpty() ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }

    /// Programs that read JSON or CSV get the agent's different fields only with `--local`.
    private Optional<LocalNodeStatus> fallback(Session session) {
        try {
            return format.json
                            || format.csv
                            || !selector.selectsLocalNode(session)
                            || session.requiredAgentConf()
                                    .setting("data_directory")
                                    .isEmpty()
                    ? Optional.empty()
                    : Optional.of(LocalNodeStatus.query(session));
        } catch (CommandFailed e) {
            session.detail(e.line());
            return Optional.empty();
        }
    }

    private ExitCode print(Session session, LocalNodeStatus status) {
        if (format.json) {
            session.printJson(status);
        } else {
            print(
                    session,
                    status.described().profile().name(),
                    status.heartbeat().node(),
                    status.lines(),
                    status.issues());
        }
        return status.issues().isEmpty() ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }

    private void print(Session session, String name, NodeId id, List<NodeReport.Line> lines, List<String> issues) {
        if (format.csv) {
            session.print(Csv.quotedLine("Node name", name));
            session.print(Csv.quotedLine("Node ID", id));
            lines.forEach(line -> session.print(line.csv()));
            return;
        }
        session.print("Node \"" + name + "\":");
        lines.forEach(line -> session.print("\t" + line.key() + ": " + line.value()));
        session.printIssues(issues);
    }
}
