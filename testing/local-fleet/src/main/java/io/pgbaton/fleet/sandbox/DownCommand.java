package io.pgbaton.fleet.sandbox;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.run.FleetDirectoryOption;
import io.pgbaton.fleet.run.FleetShutdown;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "down",
        description = "Stops the fleet. Logs and data are kept until the next `up`.",
        mixinStandardHelpOptions = true)
final class DownCommand implements Runnable {

    @Mixin
    private FleetDirectoryOption choice = new FleetDirectoryOption();

    @Option(names = "--purge", description = "kill all processes and delete the sandbox directory")
    private boolean purge;

    @Override
    public void run() {
        FleetDirectory folder = choice.folder();
        FleetShutdown shutdown = FleetShutdown.of(folder);
        ConsoleOutput console = ConsoleOutput.standard();
        if (purge) {
            shutdown.killAll();
            shutdown.purge();
            console.println("The sandbox is stopped, and " + folder.root() + " was deleted.");
        } else {
            shutdown.stopCleanly();
            console.println("The sandbox is stopped. Its files remain in " + folder.root()
                    + " (./sandbox down --purge deletes them).");
        }
    }
}
