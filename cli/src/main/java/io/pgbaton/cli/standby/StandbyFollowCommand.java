package io.pgbaton.cli.standby;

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
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton standby follow`: changes the upstream node of a standby.
@Command(
        name = "follow",
        description = {
            "Makes a standby stream from another standby, or from the primary again. The choice persists until you change it, and overrides upstream_node_id in agent.conf. While the upstream standby is unavailable, the node streams from the primary. A cascading standby is not a candidate for promotion.",
            "The default node is the one in this host's agent.conf."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton standby follow --cluster orders --node-id 4 --upstream-node-id 2",
            "  pgbaton standby follow --cluster orders --node-id 4    Follow the current primary"
        })
public final class StandbyFollowCommand implements Verb {

    @Mixin
    private NodeSelector node = new NodeSelector();

    @Option(
            names = "--upstream-node-id",
            paramLabel = "N",
            description = "Standby to stream from (default: the primary)")
    private @Nullable Integer upstream;

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.FOLLOW_FAIL);
    }

    @Override
    public ExitCode call(Session session) {
        ClusterId cluster = session.requiredCluster();
        NodeId standby = node.resolve(session);
        NodeId upstreamId = upstream == null ? null : Session.parseNode("--upstream-node-id", upstream);
        String upstreamText = upstreamId == null ? "the primary of " + cluster : "node " + upstreamId;
        OperatorRequest request = new OperatorRequest(
                "request for node " + standby + " to follow " + upstreamText,
                cluster,
                new Request.FollowUpstream(standby, upstreamId),
                Duration.ofSeconds(60));
        return new RequestRunner(session, options)
                .run(request, ExitCode.FOLLOW_FAIL, "node " + standby + " streams from " + upstreamText);
    }
}
