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
        name = "kill",
        description = "Simulates a crash by killing a node's processes or a component with SIGKILL.",
        footer = {
            "",
            "--what postgres   the postmaster (default); the agent detects this within milliseconds",
            "--what agent      only the agent; the guard restarts it, and the server keeps running",
            "--what guard      only the guard; the agent and server run unguarded until `./sandbox start NODE`",
            "--what host       guard, agent and server at once; failover waits for the lease to expire",
            "",
            "Within 10 minutes of an unacknowledged failover, a crashed primary restarts in place."
        },
        mixinStandardHelpOptions = true)
public final class KillCommand implements Runnable {

    enum What {
        POSTGRES(FaultTarget.POSTMASTER),
        AGENT(FaultTarget.AGENT),
        GUARD(FaultTarget.GUARD),
        HOST(FaultTarget.HOST);

        private final FaultTarget target;

        What(FaultTarget target) {
            this.target = target;
        }
    }

    @Mixin
    private FleetDirectoryOption choice = new FleetDirectoryOption();

    @Parameters(
            paramLabel = "TARGET",
            description = "a node (orders/n1) or a component (failover, kafka-1, history, …)")
    private String node = "";

    @Option(
            names = "--what",
            paramLabel = "WHAT",
            description = "postgres, agent, guard or host (default: ${DEFAULT-VALUE})")
    private What what = What.POSTGRES;

    @Override
    public void run() {
        Fleet fleet = choice.fleet();
        ConsoleOutput.standard()
                .println(FleetComponent.named(fleet, node)
                        .map(FleetComponent::kill)
                        .orElseGet(() -> fleet.host(fleet.plan().node(node)).kill(what.target)));
    }
}
