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

/// `pgbaton cluster remove`: removes a stopped cluster from the fleet.
@Command(
        name = "remove",
        description = {
            "Unregisters all nodes of a cluster and removes it from the fleet. Pause automatic failover and stop the agents of all nodes first. Data directories, events and history are kept, and the name can be registered again."
        },
        footer = {"", "Examples:", "  pgbaton cluster remove orders --dry-run", "  pgbaton cluster remove orders"})
public final class ClusterRemoveCommand implements Verb {

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Option(
            names = "--unreachable-stopped",
            description = "Confirm that PostgreSQL and the agent are stopped on an unreachable primary; "
                    + "a false confirmation can cause split-brain")
    private boolean unreachableStopped;

    @Mixin
    private RequestOptions options = new RequestOptions();

    @Override
    public ExitCode call(Session session) {
        ClusterId clusterId = cluster.required(session);
        OperatorRequest request = new OperatorRequest(
                "removal of " + clusterId,
                clusterId,
                new Request.RemoveCluster(unreachableStopped ? Boolean.TRUE : null),
                Duration.ofSeconds(30));
        return new RequestRunner(session, options)
                .run(request, ExitCode.BAD_CONFIG, "cluster " + clusterId + " was removed");
    }
}
