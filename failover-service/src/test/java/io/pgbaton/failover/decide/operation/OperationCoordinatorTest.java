package io.pgbaton.failover.decide.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.fleet.FleetSelector;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationControl.Status;
import io.pgbaton.contracts.operation.OperationTask.Stage;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.request.Feasibility;
import io.pgbaton.failover.decide.state.OperationIndex;
import io.pgbaton.failover.script.World;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OperationCoordinatorTest {

    private static final OperationAction EVACUATE = new OperationAction.Evacuate(new Place("East", null));
    private static final OperationAction CONFIGURE =
            new OperationAction.Configure(Map.of("work_mem", "8MB"), List.of(), null);

    private final ScriptedFleet fleet = new ScriptedFleet(4, 2);

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void movesEveryPrimaryOnceWithinTheLimit(int parallel) {
        fleet.start(EVACUATE, parallel);
        fleet.reach(Status.DONE);

        assertThat(fleet.mostRunning).isEqualTo(parallel);
        assertThat(fleet.worlds)
                .allMatch(world ->
                        world.isSteady(2) && world.logged(Decision.Fence.class).size() == 1);
        assertThat(fleet.first().log)
                .allSatisfy(decision -> assertThat(JsonCodec.read(JsonCodec.write(decision), Decision.class))
                        .isEqualTo(new JsonCodec.Known<>(decision)));
    }

    @Test
    void evacuatedNodeIsRefusedUntilItIsRestored() {
        Request.Wish back = new Request.Switchover(new NodeId(1));
        fleet.complete(EVACUATE);
        assertThat(fleet.first().check(back).toString()).contains("n1 is evacuated");

        fleet.complete(new OperationAction.Restore(null));
        fleet.run(2);
        assertThat(fleet.first().check(back)).isInstanceOf(Feasibility.Possible.class);
    }

    @ParameterizedTest
    @CsvSource({"RESUME, DONE", "SKIP, SKIPPED"})
    void stopsAtClusterThatIsNotReady(OperationControl.Signal signal, Stage result) {
        World sick = fleet.worlds.get(1);
        sick.get(2).silent = true;
        fleet.run(10);
        fleet.start(EVACUATE, 1);
        fleet.reach(Status.FAILED);
        fleet.run(60);

        assertThat(fleet.stages()).containsExactly(Stage.DONE, Stage.FAILED, Stage.WAITING, Stage.WAITING);
        assertThat(fleet.status().problem()).isEqualTo("c1: not ready: no recent heartbeat from the agent of n2");
        assertThat(sick.view().policy().managedState().evacuated()).isEmpty();
        assertThat(sick.count(EventKind.OPERATION_FAILED)).isOne();

        sick.get(2).silent = false;
        fleet.signal(signal);
        fleet.reach(Status.DONE);
        assertThat(fleet.stages()).containsExactly(Stage.DONE, result, Stage.DONE, Stage.DONE);
    }

    @Test
    void oneRejectionChangesNoCluster() {
        fleet.worlds.getLast().get(2).rejection = "unrecognized";
        fleet.start(CONFIGURE, 4);
        fleet.reach(Status.REFUSED);

        assertThat(fleet.status().problem()).isEqualTo("c3: n2: unrecognized");
        assertThat(revisions()).containsOnly(0L);

        fleet.worlds.getLast().get(2).rejection = null;
        fleet.complete(CONFIGURE);
        fleet.complete(CONFIGURE);
        assertThat(revisions()).containsOnly(1L);
    }

    @Test
    void waitsForStartTimeAndDuringPause() {
        fleet.start(CONFIGURE, 1, fleet.first().now().plusSeconds(60), fleet.worlds);
        fleet.run(50);
        assertThat(fleet.status().status()).isEqualTo(Status.SCHEDULED);
        fleet.signal(OperationControl.Signal.PAUSE);
        fleet.run(50);
        assertThat(revisions()).containsOnly(0L);

        fleet.signal(OperationControl.Signal.RESUME);
        fleet.until(() -> fleet.stages().get(1) == Stage.RUNNING);
        fleet.signal(OperationControl.Signal.CANCEL);
        fleet.run(10);
        assertThat(revisions()).containsExactly(1L, 1L, 0L, 0L);
        assertThat(fleet.worlds)
                .allMatch(world -> fleet.index.conflict(world.view()).isEmpty());
    }

    @Test
    void missedStartTimeWaitsForOperator() {
        fleet.start(CONFIGURE, 1, fleet.first().now().minusSeconds(301), fleet.worlds);
        fleet.reach(Status.PAUSED);
        assertThat(revisions()).containsOnly(0L);

        fleet.signal(OperationControl.Signal.RESUME);
        fleet.reach(Status.DONE);
    }

    @Test
    void secondOperationOnReservedClusterChangesNothing() {
        List<World> reserved = fleet.worlds.subList(2, 4);
        fleet.start(EVACUATE, 1, fleet.first().now().plusSeconds(3600), reserved);
        fleet.reach(Status.SCHEDULED);

        RequestId direct = fleet.start(CONFIGURE, 1, null, reserved);
        fleet.start(CONFIGURE, 4);
        fleet.reach(Status.REFUSED);

        assertThat(reserved.getFirst().resultOf(direct).outcome().details()).contains("reserved by operation op0");
        assertThat(revisions()).containsOnly(0L);
    }

    @Test
    void unreadViewKeepsClustersFromStarting() {
        fleet.start(EVACUATE, 2);
        fleet.reach(Status.RUNNING);
        OperationIndex partial = new OperationIndex();
        Stream.of(0, 3)
                .forEach(number -> partial.onView(fleet.worlds.get(number).view()));

        assertThat(partial.progress(new RequestId("op0")).orElseThrow().mayStart(new ClusterId("c3")))
                .isFalse();
    }

    @Test
    void selectsByNameAndPlaceAndRefusesEmptySelections() {
        List<ClusterView> views = fleet.worlds.stream().map(World::view).toList();

        assertThat(OperationScope.select(views, new FleetSelector("c3,*1", Map.of(), new Place(null, "127.0.0.1"))))
                .map(view -> view.cluster().name())
                .containsExactly("c1", "c3");
        assertThatThrownBy(() -> OperationScope.select(views, new FleetSelector("c1,c", Map.of(), null)))
                .hasMessage("Unknown cluster \"c\"");
        assertThatThrownBy(() -> OperationScope.select(views, new FleetSelector(null, Map.of("tier", "1"), null)))
                .hasMessage("No cluster matches the selector");
        assertThatThrownBy(() -> new FleetSelector(null, Map.of(), null)).hasMessageContaining("selector is empty");
        assertThatThrownBy(() -> OperationScope.narrow(views, new OperationAction.DefineSite(List.of("east"))))
                .hasMessage("The primary of c0 is at location east");
    }

    private List<Long> revisions() {
        return fleet.worlds.stream()
                .map(world -> world.view().policy().managedState().parameters().revision())
                .toList();
    }
}
