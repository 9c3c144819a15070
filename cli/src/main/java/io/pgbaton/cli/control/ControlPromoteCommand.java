package io.pgbaton.cli.control;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import picocli.CommandLine.Command;

/// `pgbaton control promote`.
@Command(
        name = "promote",
        description = {
            "Makes this control host the CA host, which admits hosts, revokes certificates and rotates keys. Run it as root if the CA host is down. Certificate renewal does not depend on it."
        },
        footer = {"", "Examples:", "  pgbaton control promote"})
public final class ControlPromoteCommand implements Verb {

    @Override
    public ExitCode call(Session session) {
        ControlSetup control = ControlSetup.existing(session);
        if (ControlSetup.authority().directory().isReplica()) {
            control.becomeCaHost();
        }
        session.result(control.settings().host() + " is the CA host");
        return ExitCode.SUCCESS;
    }
}
