package io.pgbaton.fleet.sandbox;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.run.FleetDirectoryOption;
import io.pgbaton.fleet.run.FleetLauncher;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "broker",
        description = "Starts only a Kafka broker, for services and agents that you start manually"
                + " (docs/getting-started/tutorial.md). Use `down` to stop it.",
        mixinStandardHelpOptions = true)
final class BrokerCommand implements Runnable {

    @Mixin
    private FleetDirectoryOption choice = new FleetDirectoryOption();

    @Option(
            names = "--base-port",
            paramLabel = "PORT",
            description = "broker port; the controller uses PORT + 5 (default: ${DEFAULT-VALUE})")
    private int basePort = FleetPlan.DEFAULT_BASE_PORT;

    @Override
    public void run() {
        FleetLauncher.broker(choice.folder(), basePort, ConsoleOutput.standard());
    }
}
