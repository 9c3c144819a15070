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

/// `pgbaton cluster detach`: stops managing a running cluster.
@Command(
        name = "detach",
        description = {
            "Hands a running cluster back to you without restarting PostgreSQL. Failover and fencing stop, and stopping an agent leaves its server running. pgbaton cluster attach reverts this."
        },
        footer = {"", "Examples:", "  pgbaton cluster detach orders --dry-run", "  pgbaton cluster detach orders"})
public final class ClusterDetachCommand implements Verb {

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public ExitCode call(Session session) {
        ClusterId clusterId = cluster.required(session);
        OperatorRequest request = new OperatorRequest(
                "detachment of " + clusterId, clusterId, new Request.DetachCluster(), Duration.ofSeconds(45));
        return new RequestRunner(session, options)
                .run(
                        request,
                        ExitCode.BAD_CONFIG,
                        "cluster " + clusterId
                                + " is detached. After a reboot, its primary is read-only until the agents of all other servers respond or you run `pg_ctl promote`");
    }
}
