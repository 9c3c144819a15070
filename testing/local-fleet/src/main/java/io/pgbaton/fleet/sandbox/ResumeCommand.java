package io.pgbaton.fleet.sandbox;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetComponent;
import io.pgbaton.fleet.run.FleetDirectoryOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "resume",
        description = "Resumes a node or a component that `hang` froze.",
        mixinStandardHelpOptions = true)
public final class ResumeCommand implements Runnable {

    @Mixin
    private FleetDirectoryOption choice = new FleetDirectoryOption();

    @Parameters(
            paramLabel = "TARGET",
            description = "a node (orders/n1) or a component (failover, kafka-1, history, …)")
    private String node = "";

    @Override
    public void run() {
        Fleet fleet = choice.fleet();
        FleetComponent.named(fleet, node)
                .ifPresentOrElse(
                        FleetComponent::resume,
                        () -> fleet.host(fleet.plan().node(node)).resume());
        ConsoleOutput.standard().println(node + " resumed");
    }
}
