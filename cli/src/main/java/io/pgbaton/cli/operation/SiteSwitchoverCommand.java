package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.operation.OperationAction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton site switchover`: exchanges the roles of the two sites.
@Command(
        name = "switchover",
        description = {
            "Promotes the standby site without losing data, and makes the other site its standby.",
            "If the primary's site is lost, use `cluster accept-loss --unreachable-stopped` instead."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton site switchover orders --to west",
            "  pgbaton site switchover --name '*' --to west --parallel 20"
        })
public final class SiteSwitchoverCommand extends OperationVerb {

    @Parameters(
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "Cluster name (default: from the selector, --cluster or -f)")
    private @Nullable String cluster;

    @Option(names = "--to", required = true, paramLabel = "LOCATION", description = "A location of the site to promote")
    private String location = "";

    @Override
    public ExitCode call(Session session) {
        return run(session, selection.orLocalCluster(session, cluster), () -> new OperationAction.SwitchSite(location));
    }
}
