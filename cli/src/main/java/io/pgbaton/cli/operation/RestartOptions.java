package io.pgbaton.cli.operation;

import io.pgbaton.contracts.operation.OperationAction;
import picocli.CommandLine.Option;

/// The options that select the servers of a rolling restart.
final class RestartOptions {

    @Option(names = "--pending", description = "Restart only the servers that have a pending restart")
    private boolean pending;

    @Option(
            names = "--outdated",
            description =
                    "Restart only the servers whose programs or libraries were replaced. With --pending, restart both kinds")
    private boolean outdated;

    OperationAction action() {
        return new OperationAction.Restart(pending, outdated);
    }
}
