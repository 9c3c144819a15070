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
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton cluster attach`: resumes managing a running cluster.
@Command(
        name = "attach",
        description = {
            "Manages a detached cluster again without restarting PostgreSQL. The agents must be running, and exactly one server must accept writes."
        },
        footer = {"", "Examples:", "  pgbaton cluster attach orders --dry-run", "  pgbaton cluster attach orders"})
public final class ClusterAttachCommand implements Verb {

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Option(
            names = "--unreachable-stopped",
            description =
                    "Confirm that every server without a running agent is stopped; a false confirmation can cause split-brain")
    private boolean unreachableStopped;

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public ExitCode call(Session session) {
        ClusterId clusterId = cluster.required(session);
        OperatorRequest request = new OperatorRequest(
                "attachment of " + clusterId,
                clusterId,
                new Request.AttachCluster(unreachableStopped ? Boolean.TRUE : null),
                Duration.ofSeconds(30));
        return new RequestRunner(session, options)
                .run(request, ExitCode.BAD_CONFIG, "cluster " + clusterId + " is attached");
    }
}
