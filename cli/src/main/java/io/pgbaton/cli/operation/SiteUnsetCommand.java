package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.operation.OperationAction;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `pgbaton site unset`: dissolves a standby site.
@Command(
        name = "unset",
        description = {"Makes the nodes of the standby site ordinary standbys."},
        footer = {"", "Examples:", "  pgbaton site unset orders"})
public final class SiteUnsetCommand extends OperationVerb {

    @Parameters(
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "Cluster name (default: from the selector, --cluster or -f)")
    private @Nullable String cluster;

    @Override
    public ExitCode call(Session session) {
        return run(
                session, selection.orLocalCluster(session, cluster), () -> new OperationAction.DefineSite(List.of()));
    }
}
