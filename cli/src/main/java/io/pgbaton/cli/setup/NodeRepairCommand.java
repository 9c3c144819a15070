package io.pgbaton.cli.setup;

import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import picocli.CommandLine.Command;

/// `pgbaton node repair`.
@Command(
        name = "repair",
        description =
                "Brings a host that `pgbaton join` has set up to the state that this version creates: its units, file modes and, on the primary, the agents' privileges. It restarts nothing. The package runs it at an upgrade; run it as root after adding a tablespace.",
        footer = {"", "Examples:", "  pgbaton node repair"})
public final class NodeRepairCommand implements Verb {

    @Override
    public ExitCode call(Session session) {
        LocalInstallation.requireRootAndSystemd();
        HostIntegration host = HostIntegration.ofThisHost()
                .orElseThrow(() -> CommandFailed.badConfig("the server on this host was not set up by `pgbaton join`"));
        SetupPlan.exclusively(host::repair);
        LocalInstallation.of(session.environment()).rotateServerLog();
        session.result("done: this host's setup is up to date");
        return ExitCode.SUCCESS;
    }
}
