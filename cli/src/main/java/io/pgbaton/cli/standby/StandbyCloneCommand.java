package io.pgbaton.cli.standby;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.CopyOptions;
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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton standby clone`: creates a standby in an empty data directory.
@Command(
        name = "clone",
        description = {
            "Creates a standby in a node's empty data directory, starts it and adds it to the cluster. The source is the primary, another standby, or a pgBackRest or Barman backup. The node's agent must be running. No connection options are needed.",
            "The default node is the one in this host's agent.conf."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton standby clone -f /etc/pgbaton/agent.conf",
            "  pgbaton standby clone --cluster orders --node-id 3 --wait 7200",
            "  pgbaton standby clone --cluster orders --node-id 4 --upstream-node-id 2 --verify-backup",
            "  pgbaton standby clone --cluster orders --node-id 4 --from pg_basebackup"
        })
public final class StandbyCloneCommand implements Verb {

    @Option(names = "--node-id", paramLabel = "N", description = "Node ID (default: node_id in agent.conf)")
    private @Nullable Integer nodeId;

    @Option(
            names = "--upstream-node-id",
            paramLabel = "N",
            description = "Clone and stream from this standby instead of the primary")
    private @Nullable Integer upstream;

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
        NodeId node = session.nodeOrLocal(nodeId);
        CloneOptions cloneOptions = copy.resolve();
        OperatorRequest request = new OperatorRequest(
                "clone of node " + node + " of " + cluster,
                cluster,
                new Request.CloneStandby(
                        node,
                        upstream == null ? null : Session.parseNode("--upstream-node-id", upstream),
                        cloneOptions.areNone() ? null : cloneOptions),
                Duration.ofHours(1));
        return new RequestRunner(session, options)
                .run(request, ExitCode.BAD_BASEBACKUP, "node " + node + " is a standby of " + cluster);
    }
}
