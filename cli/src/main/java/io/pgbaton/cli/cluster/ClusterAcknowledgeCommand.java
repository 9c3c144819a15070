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

/// `pgbaton cluster acknowledge`: allows the next automatic failover without waiting for the minimum interval.
@Command(
        name = "acknowledge",
        description = {
            "Acknowledges the last failover. Until then, or until minimum-failover-interval (default: 10 minutes) has passed, a crashed primary gets time to restart before another automatic failover."
        },
        footer = {"", "Examples:", "  pgbaton cluster acknowledge orders"})
public final class ClusterAcknowledgeCommand implements Verb {

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public ExitCode call(Session session) {
        ClusterId clusterId = cluster.required(session);
        OperatorRequest request = new OperatorRequest(
                "acknowledgement of the last failover of " + clusterId,
                clusterId,
                new Request.Acknowledge(),
                Duration.ofSeconds(15));
        return new RequestRunner(session, options)
                .run(request, ExitCode.BAD_CONFIG, "the next failover of " + clusterId + " will not be delayed");
    }
}
