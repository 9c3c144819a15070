package io.pgbaton.fleet.sandbox;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The top-level `./sandbox` command.
@Command(
        name = "sandbox",
        synopsisSubcommandLabel = "COMMAND",
        header = "Runs a complete pgbaton fleet on this machine: Kafka, PostgreSQL clusters, agents and services.",
        description = {
            "",
            "Getting started:",
            "  ./sandbox up                    start two clusters: orders (3 nodes) and billing (2 nodes)",
            "  ./sandbox status                show the primaries, standbys and services",
            "  ./sandbox kill orders/n1        kill the primary's postmaster",
            "  ./sandbox status                a standby was promoted, and n1 rejoined as a standby",
            "  ./sandbox inbox                 show the resulting mail and webhooks",
            "  ./sandbox demo                  run a scripted failover demo under client load",
            "  ./sandbox down --purge          stop the fleet and delete its files",
            ""
        },
        footer = {
            "",
            "Specify a NODE as orders/n1 or orders-1. The sandbox kills only processes that belong to it, and",
            "never selects them by name. Colors are used only on a terminal. Set NO_COLOR=1 to disable them."
        },
        mixinStandardHelpOptions = true,
        subcommands = {
            UpCommand.class,
            BrokerCommand.class,
            StatusCommand.class,
            KillCommand.class,
            HangCommand.class,
            ResumeCommand.class,
            StartCommand.class,
            SwitchoverCommand.class,
            LogsCommand.class,
            InboxCommand.class,
            DemoCommand.class,
            DownCommand.class,
        })
public final class SandboxCommand {

    private SandboxCommand() {}

    public static CommandLine line() {
        return Main.withErrorHandler(new CommandLine(new SandboxCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpWidth(100));
    }
}
