package io.pgbaton.fleet.sandbox;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetComponent;
import io.pgbaton.fleet.run.FleetDirectoryOption;
import io.pgbaton.fleet.run.Host;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "start",
        description = "Starts a component, or a node's guard and agent. The agent then starts the server.",
        mixinStandardHelpOptions = true)
public final class StartCommand implements Runnable {

    @Mixin
    private FleetDirectoryOption choice = new FleetDirectoryOption();

    @Parameters(
            paramLabel = "TARGET",
            description = "a node (orders/n1) or a component (failover, kafka-1, history, …)")
    private String node = "";

    @Option(
            names = "--by-hand",
            description = "start only the server, with pg_ctl and without its agent; it starts read-only")
    private boolean byHand;

    @Override
    public void run() {
        Fleet fleet = choice.fleet();
        Optional<FleetComponent> component = FleetComponent.named(fleet, node);
        if (component.isPresent()) {
            ConsoleOutput.standard().println(node + (component.get().start() ? " started" : " is already running"));
            return;
        }
        Host host = fleet.host(fleet.plan().node(node));
        ConsoleOutput console = ConsoleOutput.standard();
        if (byHand) {
            host.startServerManually();
            console.println("server of " + host.node().label() + " started with pg_ctl");
        } else if (host.isGuardRunning()) {
            console.println("agent of " + host.node().label() + " is already running");
        } else {
            host.start();
            console.println("agent of " + host.node().label() + " started");
        }
    }
}
