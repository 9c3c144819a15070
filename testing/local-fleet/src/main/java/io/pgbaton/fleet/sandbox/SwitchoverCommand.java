package io.pgbaton.fleet.sandbox;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetDirectoryOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "switchover",
        description = "Performs a planned switchover: the primary shuts down cleanly and a standby is promoted.",
        mixinStandardHelpOptions = true)
public final class SwitchoverCommand implements Callable<Integer> {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @Mixin
    private FleetDirectoryOption choice = new FleetDirectoryOption();

    @Parameters(paramLabel = "CLUSTER", description = "such as orders")
    private String cluster = "";

    @Option(names = "--to", paramLabel = "NODE", description = "the standby to promote (default: the best one)")
    private Optional<String> to = Optional.empty();

    private int printedSteps;

    @Override
    public Integer call() {
        Fleet fleet = choice.fleet();
        ClusterPlan plan = fleet.plan().cluster(cluster);
        NodeId target = to.map(name -> new NodeId(fleet.plan()
                        .node(name.contains("/") || name.contains("-") ? name : cluster + "/" + name)
                        .number()))
                .orElse(null);
        FailoverApi failover = new FailoverApi(fleet.login());
        ConsoleOutput console = ConsoleOutput.standard();
        RequestStatus request = failover.submit(plan.name(), new Request.Switchover(target));
        boolean finished = Deadline.in(TIMEOUT)
                .await(() -> printNewSteps(failover.status(request), console) != RequestStatus.State.RUNNING);
        if (!finished) {
            throw new FleetException("The switchover of " + cluster + " did not complete within " + TIMEOUT.toSeconds()
                    + " s. See ./sandbox logs failover.");
        }
        RequestStatus.State state = failover.status(request).state();
        console.println(state.name().toLowerCase(java.util.Locale.ROOT));
        return state == RequestStatus.State.DONE ? 0 : 1;
    }

    private RequestStatus.State printNewSteps(RequestStatus status, ConsoleOutput console) {
        for (; printedSteps < status.steps().size(); printedSteps++) {
            RequestStatus.Step step = status.steps().get(printedSteps);
            console.println(step.at() + "  " + step.text());
        }
        return status.state();
    }
}
