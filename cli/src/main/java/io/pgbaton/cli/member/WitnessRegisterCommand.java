package io.pgbaton.cli.member;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `pgbaton witness register`: adds an unregistered witness back to its cluster.
@Command(
        name = "register",
        description = {
            "Adds a previously unregistered witness back to the cluster. A new witness does not need this command: it joins automatically when its agent is running.",
            "The default node is the one in this host's agent.conf."
        },
        footer = {"", "Examples:", "  pgbaton witness register -f /etc/pgbaton/agent.conf"})
public final class WitnessRegisterCommand implements Verb {

    private final Session session;

    @Mixin
    private NodeRegistration registration = new NodeRegistration();

    public WitnessRegisterCommand(Session session) {
        this.session = session;
    }

    @Override
    public ExitCode call() {
        return registration.run(session);
    }
}
