package io.pgbaton.fleet.sandbox;

import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetComponent;
import io.pgbaton.fleet.run.FleetDirectoryOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "hang",
        description =
                "Freezes a node's processes or a component with SIGSTOP. Connections stay open but get no response.",
        footer = {"", "Use `./sandbox resume NODE` to resume it."},
        mixinStandardHelpOptions = true)
public final class HangCommand implements Runnable {

    @Mixin
    private FleetDirectoryOption choice = new FleetDirectoryOption();

    @Parameters(
            paramLabel = "TARGET",
            description = "a node (orders/n1) or a component (failover, kafka-1, history, …)")
    private String node = "";

    @Option(
            names = "--what",
            paramLabel = "WHAT",
            description =
                    "postgres (all server processes), postmaster (blocks new connections), receiver (WAL receiver),"
                            + " agent, guard or host (default: ${DEFAULT-VALUE})")
    private FaultTarget what = FaultTarget.POSTGRES;

    @Override
    public void run() {
        Fleet fleet = choice.fleet();
        ConsoleOutput.standard()
                .println(FleetComponent.named(fleet, node)
                        .map(FleetComponent::hang)
                        .orElseGet(() -> fleet.host(fleet.plan().node(node)).hang(what)));
    }
}
