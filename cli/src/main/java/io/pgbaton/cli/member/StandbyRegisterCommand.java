package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `pgbaton standby register`: adds an unregistered standby back to its cluster.
@Command(
        name = "register",
        description = {
            "Adds a previously unregistered standby back to the cluster. A new standby does not need this command: it joins automatically when its agent is running and its server is streaming.",
            "The default node is the one in this host's agent.conf."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton standby register -f /etc/pgbaton/agent.conf",
            "  pgbaton standby register --cluster orders --node-id 3 --dry-run"
        })
public final class StandbyRegisterCommand implements Verb {

    private final Session session;

    @Mixin
    private NodeRegistration registration = new NodeRegistration();

    public StandbyRegisterCommand(Session session) {
        this.session = session;
    }

    @Override
    public ExitCode call() {
        return registration.run(session);
    }
}
