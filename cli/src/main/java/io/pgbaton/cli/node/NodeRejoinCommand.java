package io.pgbaton.cli.node;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.NodeSelector;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton node rejoin`: rejoins a node as a standby after the automatic rejoin has failed.
@Command(
        name = "rejoin",
        description = {
            "Rejoins a node to the cluster as a standby. The node follows the primary, after a rewind if necessary, or is cloned again if agent.conf allows it. Nodes normally rejoin automatically; use this command after the agent has stopped retrying.",
            "The default node is the one in this host's agent.conf."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton node rejoin -f /etc/pgbaton/agent.conf",
            "  pgbaton node rejoin --cluster orders --node-id 1 --dry-run"
        })
public final class NodeRejoinCommand implements Verb {

    @Mixin
    private NodeSelector choice = new NodeSelector();

    @Option(
            names = {"--force-rewind", "--config-files", "--config-archive-dir"},
            arity = "0..1",
            hidden = true,
            description =
                    "Accepted for repmgr compatibility; the node is rewound if necessary and keeps its configuration files")
    private List<String> rewinding = new ArrayList<>();

    @Option(
            names = {"-W", "--no-wait"},
            hidden = true,
            description = "Accepted for repmgr compatibility; use --wait")
    private boolean noWait;

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.REJOIN_FAIL);
    }

    @Override
    public ExitCode call(Session session) {
        if (!rewinding.isEmpty() || noWait) {
            session.progress(
                    "repmgr's rewind and wait options are ignored: the node is rewound if necessary, its configuration files and a copy of the discarded data are kept, and the command always waits");
        }
        ClusterId cluster = session.requiredCluster();
        NodeId node = choice.resolve(session);
        OperatorRequest request = new OperatorRequest(
                "rejoin of node " + node + " of " + cluster,
                cluster,
                new Request.RejoinNode(node),
                Duration.ofMinutes(10));
        return new RequestRunner(session, options)
                .run(request, ExitCode.REJOIN_FAIL, "node " + node + " is a standby of " + cluster);
    }
}
