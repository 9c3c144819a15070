package io.pgbaton.cli.node;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.CopyOptions;
import io.pgbaton.cli.request.NodeSelector;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.Request;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `pgbaton node reinit`: replaces the data of a standby with a new copy.
@Command(
        name = "reinit",
        description = {
            "Stops a standby, replaces its data with a new copy of the primary or a backup, and starts it. The standby may be running, stuck or stopped. Its old data is deleted when the copy is complete, including transactions that exist only there. The cluster must have a healthy primary.",
            "The default node is the one in this host's agent.conf."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton node reinit --cluster orders --node-id 3 --dry-run",
            "  pgbaton node reinit --cluster orders --node-id 3 --from pg_basebackup"
        })
public final class NodeReinitCommand implements Verb {

    @Mixin
    private NodeSelector choice = new NodeSelector();

    @Mixin
    private CopyOptions copy = new CopyOptions();

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.BAD_BASEBACKUP);
    }

    @Override
    public ExitCode call(Session session) {
        ClusterId cluster = session.requiredCluster();
        CloneOptions replacing = copy.resolve().replacing(true);
        NodeId node = choice.resolve(session);
        OperatorRequest request = new OperatorRequest(
                "reinit of node " + node + " of " + cluster,
                cluster,
                new Request.CloneStandby(node, null, replacing),
                Duration.ofHours(1));
        return new RequestRunner(session, options)
                .run(request, ExitCode.BAD_BASEBACKUP, "node " + node + " is a standby of " + cluster);
    }
}
