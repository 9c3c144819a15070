package io.pgbaton.simulation.faults;

import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.simulation.SimulatedCluster;
import io.pgbaton.simulation.Violation;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A restart that waits for a maintenance window, while any fault can happen (rule P8).
public final class AwaitedWindow {

    private final SimulatedCluster cluster;
    private final Instant opening;
    private final Operation restart;

    /// Sets a window that opens in one to two minutes, and submits the restart if the cluster has stored the window.
    public AwaitedWindow(SimulatedCluster cluster, Faults faults) {
        this.cluster = cluster;
        this.opening = cluster.wallClock().plus(Duration.ofMinutes(2)).truncatedTo(ChronoUnit.MINUTES);
        LocalTime from = LocalTime.ofInstant(opening, ZoneOffset.UTC);
        faults.setPolicy(Map.of("maintenance_window", from + "-" + from.plusMinutes(1) + " UTC"));
        cluster.run(Duration.ofSeconds(3));
        this.restart = new Operation(
                new RequestId("patch"), "alice", cluster.wallClock(), new OperationAction.Restart(null), 1, 1, null);
        if (task().filter(task -> task.stage() == OperationTask.Stage.DONE
                        && task.operation().action().describe().contains("maintenance_window"))
                .isPresent()) {
            cluster.submit(
                    new Request.StartOperation(restart, List.of(cluster.view().cluster())));
        }
    }

    private Optional<OperationTask> task() {
        return Optional.ofNullable(cluster.view().policy().managedState().task());
    }

    public void requireWaiting() {
        task().filter(task ->
                        task.operation().equals(restart) && cluster.wallClock().isBefore(opening))
                .filter(task -> task.stage() != OperationTask.Stage.WAITING)
                .ifPresent(task -> {
                    throw new Violation(
                            "P8: the restart did not wait for its window: " + task.stage() + " " + task.message());
                });
    }

    /// Lets the window open and close.
    public void pass() {
        cluster.reaches(_ -> cluster.wallClock().isAfter(opening.plusSeconds(90)), Duration.ofMinutes(4));
    }
}
