package io.pgbaton.fleet.sandbox;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.folder.FleetFolder;
import io.pgbaton.fleet.run.FleetChoice;
import io.pgbaton.fleet.run.TakeDown;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "down",
        description = "Stops the fleet. Logs and data are kept until the next `up`.",
        mixinStandardHelpOptions = true)
final class DownCommand implements Runnable {

    @Mixin
    private FleetChoice choice = new FleetChoice();

    @Option(names = "--purge", description = "kill all processes and delete the sandbox directory")
    private boolean purge;

    @Override
    public void run() {
        FleetFolder folder = choice.folder();
        TakeDown takeDown = TakeDown.of(folder);
        ConsoleOutput terminal = ConsoleOutput.standard();
        if (purge) {
            takeDown.atOnce();
            takeDown.purge();
            terminal.say("The sandbox is stopped, and " + folder.root() + " was deleted.");
        } else {
            takeDown.cleanly();
            terminal.say("The sandbox is stopped. Its files remain in " + folder.root()
                    + " (./sandbox down --purge deletes them).");
        }
    }
}
