package io.pgbaton.cli.cluster;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.ClusterSelector;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.request.Request;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton cluster accept-loss`: resumes a halted election with the reachable nodes.
@Command(
        name = "accept-loss",
        description = {
            "Resumes a halted or blocked election with the nodes that are reachable. Acknowledged commits may be "
                    + "lost. Run pgbaton cluster explain first to see how much WAL is missing and which nodes may have it."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster accept-loss orders --dry-run",
            "  pgbaton cluster accept-loss orders --to-node-id 3"
        })
public final class ClusterAcceptLossCommand implements Verb {

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Option(
            names = "--to-node-id",
            paramLabel = "N",
            description = "Promote this node or none (default: the reachable standby with the most WAL)")
    private @Nullable Integer toNodeId;

    @Option(
            names = "--unreachable-stopped",
            description = "Confirm that PostgreSQL and the agent are stopped on every unreachable node; "
                    + "a false confirmation can cause split-brain")
    private boolean unreachableStopped;

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public ExitCode call(Session session) {
        ClusterId clusterId = cluster.required(session);
        OperatorRequest request = new OperatorRequest(
                "acceptance of data loss in " + clusterId,
                clusterId,
                new Request.AcceptLoss(
                        toNodeId == null ? null : Session.parseNode("--to-node-id", toNodeId),
                        unreachableStopped ? Boolean.TRUE : null),
                Duration.ofSeconds(90));
        return new RequestRunner(session, options)
                .run(
                        request,
                        ExitCode.BAD_CONFIG,
                        "the election in " + clusterId + " continues with the reachable nodes");
    }
}
