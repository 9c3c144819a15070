package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.operation.OperationAction;
import picocli.CommandLine.Command;

/// `pgbaton fleet restore`: ends an evacuation.
@Command(
        name = "restore",
        description = {"Ends the evacuation of --location or --host, or all evacuations. No primary is moved back."},
        footer = {"", "Examples:", "  pgbaton fleet restore --location zone-a --parallel 50"})
public final class FleetRestoreCommand extends OperationVerb {

    @Override
    public ExitCode call(Session session) {
        // An evacuated place may have no server left.
        FleetSelector selector = selection.orAll(session);
        return run(
                session,
                new FleetSelector(String.join(",", selector.patterns()), selector.labels(), null),
                () -> new OperationAction.Restore(selector.place()));
    }
}
