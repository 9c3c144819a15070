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

/// `pgbaton service unpause`: resumes automatic failover for a cluster.
@Command(
        name = "unpause",
        aliases = "resume",
        description = {
            "Resumes automatic failover. If the primary failed during the pause, a failover starts immediately."
        },
        footer = {"", "Examples:", "  pgbaton service unpause orders"})
public final class ServiceUnpauseCommand implements Verb {

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public ExitCode call(Session session) {
        ClusterId clusterId = cluster.required(session);
        OperatorRequest request =
                new OperatorRequest("unpause of " + clusterId, clusterId, new Request.Resume(), Duration.ofSeconds(15));
        return new RequestRunner(session, options)
                .run(request, ExitCode.BAD_CONFIG, "automatic failover of " + clusterId + " is on again");
    }
}
