package io.pgbaton.cli.control;

import io.pgbaton.cli.host.LocalInstallation;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.cli.setup.SetupPlan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pgbaton control sync`.
@Command(
        name = "sync",
        description = {
            "Renews this control host's broker and administrator certificates, and exchanges the services' configuration with the other control hosts. pgbaton-renew.timer runs it every minute."
        },
        footer = {"", "Examples:", "  pgbaton control sync --kafka"})
public final class ControlSyncCommand implements Verb {

    @Option(
            names = "--kafka",
            description = "Also restore Kafka's quorum and replicas, such as after a broker has lost its disk")
    private boolean kafka;

    @Override
    public ExitCode call(Session session) {
        LocalInstallation.requireRootAndSystemd();
        if (kafka) {
            ControlSetup control = ControlSetup.existing(session);
            control.broker().ifPresent(broker -> broker.change(membership -> membership.spread(control.id())));
        }
        if (!SetupPlan.tryExclusively(() -> new ControlSync(ControlSetup.existing(session)).run())) {
            session.result("skipped: another pgbaton setup is running on this host");
        }
        return ExitCode.SUCCESS;
    }
}
