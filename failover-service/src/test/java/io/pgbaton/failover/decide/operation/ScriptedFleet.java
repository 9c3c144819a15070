package io.pgbaton.failover.decide.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationControl.Status;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.operation.OperationTask.Stage;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.vitals.Binaries;
import io.pgbaton.failover.decide.state.OperationIndex;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Several scripted clusters, named `c0`, `c1` and so on. Node 1 of each is its primary, at the location
/// `east`.
final class ScriptedFleet {

    final OperationIndex index = new OperationIndex();
    final List<World> worlds;
    long mostRunning;
    private final List<Operation> operations = new ArrayList<>();

    ScriptedFleet(int clusters, int nodes) {
        worlds = IntStream.range(0, clusters)
                .mapToObj(number -> World.inFleet("c" + number, nodes, index))
                .toList();
        worlds.forEach(world -> world.get(1).election(100, "east", true));
        worlds.forEach(world -> world.agents.values().forEach(agent -> agent.binaries = new Binaries(List.of())));
        run(2);
    }

    World first() {
        return worlds.getFirst();
    }

    void start(OperationAction action, int parallel) {
        start(action, parallel, null, worlds);
    }

    RequestId start(OperationAction action, int parallel, @Nullable Instant at, List<World> selected) {
        return start(new Operation(nextId(), "alice", first().now(), action, selected.size(), parallel, at), selected);
    }

    RequestId nextId() {
        return new RequestId("op" + operations.size());
    }

    RequestId start(Operation operation, List<World> selected) {
        operations.add(operation);
        return selected.getFirst()
                .submit(new Request.StartOperation(
                        operations.getLast(),
                        selected.stream().map(world -> world.cluster).toList()));
    }

    void complete(OperationAction action) {
        start(action, 1);
        reach(Status.DONE);
    }

    void signal(OperationControl.Signal signal) {
        first().submit(new Request.ControlOperation(operations.getLast(), signal));
        step();
    }

    OperationStatus status() {
        return index.status(operations.getLast().id()).orElseThrow();
    }

    List<Stage> stages() {
        return status().clusters().stream()
                .map(OperationStatus.ClusterProgress::stage)
                .toList();
    }

    void reach(Status wanted) {
        until(() -> status().status() == wanted);
    }

    void until(BooleanSupplier condition) {
        step();
        for (int steps = 0; steps < 15_000 && !condition.getAsBoolean(); steps++) {
            step();
        }
        assertThat(condition.getAsBoolean()).as("%s", status()).isTrue();
    }

    void run(int seconds) {
        IntStream.range(0, seconds * 20).forEach(_ -> step());
    }

    private void step() {
        worlds.forEach(world -> world.run(Duration.ofMillis(50)));
        mostRunning = Math.max(
                mostRunning,
                worlds.stream()
                        .map(world -> world.view().policy().managedState().task())
                        .filter(task -> task != null && task.stage() == Stage.RUNNING)
                        .count());
    }

    /// Returns the nodes in the order of their restarts, one digit each.
    static String restarts(World world) {
        return world.logged(Decision.NodeCommand.class).stream()
                .filter(command -> command instanceof Decision.Serve || command instanceof Decision.Fence)
                .map(command -> command.node().toString())
                .collect(Collectors.joining());
    }

    /// Replaces the programs of the nodes whose digits are in `nodes`.
    void update(World world, String nodes) {
        nodes.chars().forEach(digit -> world.get(digit - '0').binaries = new Binaries(List.of("postgres")));
        run(1);
    }
}
