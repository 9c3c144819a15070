package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.operation.OperationAction;
import picocli.CommandLine.Command;

/// `pgbaton fleet drill`: proves that clusters can change their primary.
@Command(
        name = "drill",
        description = {
            "Switches over each selected cluster, or all, runs drill_check_command on the new primary, and switches back. Records how long writes paused. Clients are disconnected twice. Stops at the first failure."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton fleet drill --cluster orders --dry-run",
            "  pgbaton fleet drill --label tier=2 --parallel 5 --at 03:00"
        })
public final class FleetDrillCommand extends OperationVerb {

    @Override
    public ExitCode call(Session session) {
        return run(session, selection.orAll(session), OperationAction.Drill::new);
    }
}
