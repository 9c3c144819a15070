package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `pgbaton cluster restart`: restarts the servers of a cluster one by one.
@Command(
        name = "restart",
        description = {
            "Restarts the standbys, switches over, and restarts the former primary.",
            "The primary is restarted in place if no standby can take over, or if a limit such as max_connections is lowered."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster restart orders --dry-run",
            "  pgbaton cluster restart orders --pending --at 03:00"
        })
public final class ClusterRestartCommand extends OperationVerb {

    @Parameters(
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "Cluster name (default: from the selector, --cluster or -f)")
    private @Nullable String cluster;

    @Mixin
    private RestartOptions servers = new RestartOptions();

    @Override
    public ExitCode call(Session session) {
        return run(session, selection.orLocalCluster(session, cluster), servers::action);
    }
}
