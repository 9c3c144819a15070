package io.pgbaton.cli.cluster;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.request.OperatorRequest;
import io.pgbaton.cli.request.RequestOptions;
import io.pgbaton.cli.request.RequestRunner;
import io.pgbaton.cli.session.ClusterSelector;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.TimeSpan;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.request.Request;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton service pause`: suspends automatic failover for a cluster.
@Command(
        name = "pause",
        description = {
            "Pauses automatic failover for a cluster until the pause expires or you unpause it. "
                    + "Manual operations, such as a switchover, are still allowed. The pause persists across "
                    + "service restarts."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton service pause orders --for 2h --reason \"new switch in rack 4\"",
            "  pgbaton service pause orders                  Pause until explicitly unpaused"
        })
public final class ServicePauseCommand implements Verb {

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Option(
            names = "--for",
            paramLabel = "LENGTH",
            description = "Duration, such as 90s, 30min, 2h or 1d (default: until unpaused)")
    private @Nullable String length;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason for the pause, shown to other operators")
    private String reason = "maintenance";

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public ExitCode call(Session session) {
        ClusterId clusterId = cluster.required(session);
        Instant until = length == null
                ? null
                : Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(TimeSpan.parse("--for", length));
        String message = until == null
                ? "automatic failover of " + clusterId + " is paused until you run pgbaton service unpause"
                : "automatic failover of " + clusterId + " is paused until "
                        + session.screen().times().second(until);
        OperatorRequest request = new OperatorRequest(
                "pause of " + clusterId, clusterId, new Request.Pause(reason, until), Duration.ofSeconds(15));
        return new RequestRunner(session, options).run(request, ExitCode.BAD_CONFIG, message);
    }
}
