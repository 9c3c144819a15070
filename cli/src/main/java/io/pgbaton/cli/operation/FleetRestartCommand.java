package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `pgbaton fleet restart`: runs a rolling restart of many clusters.
@Command(
        name = "restart",
        description = {"Runs `cluster restart` for the selected clusters, or for all. Stops at the first failure."},
        footer = {
            "",
            "Examples:",
            "  pgbaton fleet restart --pending --parallel 10",
            "  pgbaton fleet restart --outdated --first-stage 3 --stage-wait 2h --parallel 10",
            "  pgbaton fleet restart --label tier=2 --dry-run"
        })
public final class FleetRestartCommand extends OperationVerb {

    @Mixin
    private RestartOptions servers = new RestartOptions();

    @Override
    public ExitCode call(Session session) {
        return run(session, selection.orAll(session), servers::action);
    }
}
