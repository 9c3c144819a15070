package io.pgbaton.failover.decide.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationControl.Status;
import io.pgbaton.contracts.operation.OperationTask.Stage;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The clocks start on Monday, November 23, 2026, at 04:00 UTC.
class MaintenanceWindowsTest {

    private static final OperationAction RESTART = new OperationAction.Restart(null);
    private static final OperationAction OUTDATED = new OperationAction.Restart(null, true);
    private static final Instant TUESDAY = Instant.parse("2026-11-24T02:00:00Z");
    private static final String ON_TUESDAY = "tue 03:00-04:00 Europe/Berlin";

    private final ScriptedFleet fleet = new ScriptedFleet(3, 3);
    private final World world = fleet.first();

    private void setWindow(World cluster, String window) {
        fleet.start(
                new OperationAction.SetPolicy(Map.of("maintenance_window", window), List.of()),
                1,
                null,
                List.of(cluster));
        fleet.reach(Status.DONE);
    }

    private void setClocks(Instant time) {
        fleet.worlds.forEach(each -> each.setClock(time));
    }

    private List<String> restarts() {
        return fleet.worlds.stream().map(ScriptedFleet::restarts).toList();
    }

    @Test
    void closedWindowHoldsUpOnlyItsOwnCluster() {
        setWindow(world, ON_TUESDAY);
        fleet.start(RESTART, 1);
        fleet.until(() -> fleet.status().finished() == 2);
        fleet.run(60);

        assertThat(restarts()).containsExactly("", "231", "231");
        assertThat(fleet.status().summary().clusters()).singleElement().satisfies(waiting -> {
            assertThat(waiting.due()).isEqualTo(TUESDAY);
            assertThat(waiting.message()).contains("Tue 2026-11-24 03:00 Europe/Berlin");
        });
        assertThat(world.count(EventKind.OPERATION_PLANNED)).isOne();
        assertThat(world.last(EventKind.OPERATION_PLANNED).outcome().data()).containsEntry("due", TUESDAY.toString());

        setClocks(TUESDAY);
        fleet.reach(Status.DONE);
        assertThat(restarts()).containsOnly("231");
    }

    @Test
    void clusterWhoseWindowOpensWaitsForTheRunningOne() {
        setWindow(world, ON_TUESDAY);
        fleet.start(RESTART, 1);
        fleet.until(() -> !restarts().get(1).isEmpty());
        setClocks(TUESDAY);
        fleet.reach(Status.DONE);

        assertThat(fleet.mostRunning).isOne();
    }

    @ParameterizedTest
    @CsvSource({"false, 2, 0", "false, 2, 5", "false, 23, 0", "true, 2, 5", "true, 23, 0"})
    void interruptedRestartContinuesInTheNextWindow(boolean outdated, String before, int secondsUntilClosing) {
        setWindow(world, ON_TUESDAY);
        fleet.update(world, "123");
        setClocks(TUESDAY);
        fleet.start(outdated ? OUTDATED : RESTART, 1, null, List.of(world));
        fleet.until(() -> restarts().getFirst().equals(before));
        fleet.run(secondsUntilClosing);
        setClocks(TUESDAY.plus(Duration.ofMinutes(59).plusSeconds(50)));
        fleet.run(60);

        assertThat(restarts().getFirst()).isEqualTo(before);
        assertThat(fleet.stages()).containsExactly(Stage.WAITING);
        assertThat(world.agents.values())
                .noneMatch(agent -> world.view().policy().managedState().drains(agent.node));

        setClocks(TUESDAY.plus(Duration.ofDays(7)));
        fleet.reach(Status.DONE);
        assertThat(restarts().getFirst()).isEqualTo("231");
        assertThat(world.count(EventKind.OPERATION_PLANNED)).isEqualTo(2);
    }

    @Test
    void droppedCommandIsNotRepeatedAfterTheWindow() {
        setWindow(world, ON_TUESDAY);
        setClocks(TUESDAY);
        world.get(2).ignoresCommands = true;
        fleet.start(RESTART, 1, null, List.of(world));
        fleet.until(() -> !restarts().getFirst().isEmpty());
        setClocks(TUESDAY.plus(Duration.ofHours(1)));
        fleet.run(200);

        assertThat(restarts().getFirst()).isEqualTo("2");
        assertThat(fleet.stages()).containsExactly(Stage.WAITING);
    }

    @ParameterizedTest
    @CsvSource({"check failed, 1", ", 2"})
    void onlyFailedDrillSwitchesBackAfterTheWindow(String problem, int primary) {
        setWindow(world, ON_TUESDAY);
        setClocks(TUESDAY);
        world.agents.values().forEach(agent -> agent.inspects = true);
        world.get(2).stepProblem = problem;
        fleet.start(new OperationAction.Drill(), 1, null, List.of(world));
        fleet.until(() -> !restarts().getFirst().isEmpty());
        setClocks(TUESDAY.plus(Duration.ofHours(1)));
        fleet.run(60);

        assertThat(world.isSteady(primary)).isTrue();
    }

    @Test
    void workWithoutRestartIgnoresTheWindow() {
        setWindow(world, ON_TUESDAY);
        fleet.complete(OUTDATED);
        fleet.complete(new OperationAction.Configure(Map.of("work_mem", "8MB"), List.of(), null));

        assertThat(world.count(EventKind.OPERATION_PLANNED)).isZero();
    }

    @Test
    void flagOverridesTheWindow() {
        setWindow(world, ON_TUESDAY);
        fleet.start(
                new Operation(fleet.nextId(), "alice", world.now(), RESTART, 1, 1, null, true, null), List.of(world));
        fleet.reach(Status.DONE);

        assertThat(restarts().getFirst()).isEqualTo("231");
    }

    @Test
    void waitingEvacuationDelaysNoFailoverAndReportsItsCancellation() {
        setWindow(world, ON_TUESDAY);
        fleet.start(new OperationAction.Evacuate(new Place("east", null)), 1, null, List.of(world));
        fleet.run(30);
        assertThat(world.isSteady(1)).isTrue();

        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(2)))
                .isTrue();
        fleet.signal(OperationControl.Signal.CANCEL);
        fleet.until(() -> world.count(EventKind.OPERATION_CANCELLED) == 1);
    }

    @Test
    void unknownZoneIsRefusedAndFailsOnlyTheTaskOnceItIsStored() {
        OperationAction change =
                new OperationAction.SetPolicy(Map.of("maintenance_window", "2:00-3:00 Mars/Base"), List.of());
        assertThatThrownBy(() -> OperationScope.narrow(List.of(world.view()), change))
                .hasMessageContaining("\"Mars/Base\" is not a time zone");

        fleet.complete(change);
        fleet.start(RESTART, 1);
        fleet.reach(Status.FAILED);
        assertThat(fleet.status().problem()).contains("Mars/Base");
    }
}
