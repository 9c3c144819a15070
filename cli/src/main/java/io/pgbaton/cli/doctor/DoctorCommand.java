package io.pgbaton.cli.doctor;

import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pgbaton doctor`: checks this host and the fleet.
@Command(
        name = "doctor",
        description = {
            "Checks this host and the fleet, and prints a fix for each problem. The checks cover configuration, permissions, certificates, clocks, ports, versions, Kafka's topics and PostgreSQL's settings.",
            "Run it as root. It changes nothing, and lists the checks that it had to skip."
        },
        footer = {"", "Examples:", "  pgbaton doctor", "  pgbaton doctor --cluster orders"})
public final class DoctorCommand implements Verb {

    @Option(
            names = "--production",
            description =
                    "Also verify the production checklist, and exit with status 25 after a warning, except for one about a missing policy")
    private boolean production;

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    static List<Checkup> examine(Session session) {
        return Stream.concat(
                        new HostChecks(session, LocalInstallation.of(session.environment())).run().stream(),
                        new FleetChecks(session).run().stream())
                .toList();
    }

    @Override
    public ExitCode call(Session session) {
        List<Checkup> results = new ArrayList<>(examine(session));
        if (production) {
            results.addAll(new ProductionChecks(session).run());
            results.add(ExplicitPolicies.check(session));
        }
        results.forEach(result -> session.print(result.line()));
        return results.stream()
                        .anyMatch(result -> result.grade() == Checkup.Grade.PROBLEM
                                || (production && result.grade() == Checkup.Grade.WARNING))
                ? ExitCode.ISSUES_FOUND
                : ExitCode.SUCCESS;
    }
}
