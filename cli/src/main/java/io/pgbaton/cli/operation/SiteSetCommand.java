package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.operation.OperationAction;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton site set`: makes the nodes at some locations a standby site.
@Command(
        name = "set",
        description = {
            "Makes the nodes at the given locations a standby site: one of them streams from the primary, the others stream from that leader, and none is promoted automatically."
        },
        footer = {"", "Examples:", "  pgbaton site set orders --standby west"})
public final class SiteSetCommand extends OperationVerb {

    @Parameters(
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "Cluster name (default: from the selector, --cluster or -f)")
    private @Nullable String cluster;

    @Option(
            names = "--standby",
            required = true,
            split = ",",
            paramLabel = "LOCATION",
            description = "Locations of the standby site")
    private List<String> locations = List.of();

    @Override
    public ExitCode call(Session session) {
        return run(
                session, selection.orLocalCluster(session, cluster), () -> new OperationAction.DefineSite(locations));
    }
}
