package io.pgbaton.cli.operation;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.Place;
import picocli.CommandLine.Command;

/// `pgbaton fleet evacuate`: moves all primaries away from a location or a host.
@Command(
        name = "evacuate",
        description = {
            "Moves every primary away from --location or --host, and keeps the nodes there from being elected until `fleet restore`."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton fleet evacuate --location zone-a --parallel 50",
            "  pgbaton fleet evacuate --host db7.example.org --dry-run"
        })
public final class FleetEvacuateCommand extends OperationVerb {

    @Override
    public ExitCode call(Session session) {
        Place place = selection
                .place(session)
                .orElseThrow(() -> CommandFailed.badConfig("specify what to evacuate with --location or --host"));
        return run(session, selection.orAll(session), () -> new OperationAction.Evacuate(place));
    }
}
