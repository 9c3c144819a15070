package io.pgbaton.cli.control;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.credentials.ControlHosts;
import java.util.List;
import picocli.CommandLine.Command;

/// `pgbaton control show`.
@Command(
        name = "show",
        description = {
            "Lists the control hosts, and checks that the fleet tolerates the loss of one. Run it as root on a control host."
        },
        footer = {"", "Examples:", "  pgbaton control show"})
public final class ControlShowCommand implements Verb {

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call(Session session) {
        ControlHosts hosts = ControlSetup.existing(session).hosts();
        hosts.hosts()
                .forEach(host -> session.print(
                        host.id() + " " + host.name() + (host.name().equals(hosts.caHost()) ? " (CA host)" : "")));
        List<String> issues = ControlHealth.issues(session);
        session.printIssues(issues);
        if (issues.isEmpty()) {
            session.result("The fleet tolerates the loss of one control host.");
        }
        return issues.isEmpty() ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }
}
