package io.pgbaton.cli.node;

import io.pgbaton.cli.outcome.CommandFailed;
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
import io.pgbaton.contracts.text.NodeTags;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton node tag`: sets or removes the tags of a node.
@Command(
        name = "tag",
        description = {
            "Sets or removes the tags of a node. They persist across restarts and override `tags` in its agent.conf.",
            "noloadbalance=true drains a standby: its health checks for reads fail. nosync=true excludes it from the synchronous set. With synchronous_selection=priority, standbys with a higher sync_priority are preferred. Health checks can filter on any tag."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton node tag --cluster orders --node-name orders-2 noloadbalance=true",
            "  pgbaton node tag --cluster orders --node-name orders-2 --remove noloadbalance",
            "  pgbaton node tag nosync=true --dry-run"
        })
public final class NodeTagCommand implements Verb {

    @Mixin
    private NodeSelector choice = new NodeSelector();

    @Parameters(arity = "0..*", paramLabel = "NAME=VALUE", description = "Tags to set")
    private List<String> words = List.of();

    @Option(
            names = "--remove",
            paramLabel = "NAME",
            description = "Remove a tag that was set with this command (repeatable)")
    private List<String> removed = List.of();

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public ExitCode call(Session session) {
        Map<String, String> tags = CommandFailed.validated(() -> NodeTags.parse(String.join(",", words)));
        ClusterId cluster = session.requiredCluster();
        NodeId node = choice.resolve(session);
        if (tags.isEmpty() && removed.isEmpty()) {
            throw CommandFailed.badConfig(
                    "no tag specified: use NAME=VALUE, such as noloadbalance=true, or --remove NAME");
        }
        OperatorRequest request = new OperatorRequest(
                "tag change for node " + node,
                cluster,
                new Request.TagNode(node, tags, removed),
                Duration.ofSeconds(30));
        return new RequestRunner(session, options)
                .run(request, ExitCode.BAD_CONFIG, "the tags of node " + node + " were updated");
    }
}
