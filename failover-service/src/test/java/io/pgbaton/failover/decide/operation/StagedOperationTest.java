package io.pgbaton.failover.decide.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationControl.Status;
import io.pgbaton.contracts.operation.OperationTask.Stage;
import io.pgbaton.failover.script.World;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The first cluster is up to date, so the first stage consists of the next two.
class StagedOperationTest {

    private static final int WAIT_SECONDS = 90;

    private final ScriptedFleet fleet = new ScriptedFleet(5, 2);
    private final World early = fleet.worlds.get(1);

    @BeforeEach
    void completeFirstStage() {
        fleet.worlds.stream().skip(1).forEach(world -> fleet.update(world, "12"));
        start(2);
        fleet.until(() -> Collections.frequency(fleet.stages(), Stage.OBSERVING) == 2);
    }

    private void start(int first) {
        fleet.start(
                new Operation(
                        fleet.nextId(),
                        "alice",
                        early.now(),
                        new OperationAction.Restart(null, true),
                        5,
                        4,
                        null,
                        null,
                        new Operation.Stages(first, WAIT_SECONDS)),
                fleet.worlds);
    }

    private List<String> restarts() {
        return fleet.worlds.stream().map(ScriptedFleet::restarts).toList();
    }

    private void openFinding(World world, Severity severity, Instant at) {
        fleet.index.onEvent(new ClusterEvent(
                "finding",
                at,
                world.cluster,
                new ClusterEvent.Subject(
                        EventKind.FINDING_OPENED.wireName(), null, world.view().term(), null),
                new ClusterEvent.Outcome(true, severity, "archiving fails", Map.of())));
    }

    @Test
    void restFollowsAfterTheWaitDespiteUnrelatedFindings() {
        openFinding(early, Severity.ERROR, early.now().minusSeconds(60));
        openFinding(early, Severity.NOTICE, early.now().plusSeconds(1));
        openFinding(fleet.first(), Severity.ERROR, early.now().plusSeconds(1));
        fleet.run(WAIT_SECONDS - 1);
        assertThat(restarts()).containsExactly("", "21", "21", "", "");

        fleet.reach(Status.DONE);
        assertThat(restarts()).containsExactly("", "21", "21", "21", "21");
    }

    @Test
    void newFindingStopsTheRestAndResumeWaitsAgainWithoutRestart() {
        fleet.run(WAIT_SECONDS - 1);
        openFinding(early, Severity.WARNING, early.now());
        fleet.reach(Status.FAILED);
        assertThat(fleet.status().problem()).contains("c1: new finding", "archiving fails");

        fleet.signal(OperationControl.Signal.RESUME);
        fleet.run(WAIT_SECONDS - 1);
        assertThat(restarts()).containsExactly("", "21", "21", "", "");
        fleet.reach(Status.DONE);
        assertThat(restarts()).containsExactly("", "21", "21", "21", "21");
    }

    @Test
    void skippedClusterIsReplacedInTheFirstStage() {
        fleet.run(1);
        openFinding(early, Severity.WARNING, early.now());
        fleet.reach(Status.FAILED);
        fleet.signal(OperationControl.Signal.SKIP);
        fleet.run(WAIT_SECONDS);

        assertThat(restarts()).containsExactly("", "21", "21", "21", "");
    }

    @ParameterizedTest
    @CsvSource({"1, n1 is down", "2, failed over"})
    void damageStopsTheRestWithoutMonitor(int node, String cause) {
        fleet.run(10);
        early.get(node).silent = true;
        fleet.reach(Status.FAILED);

        assertThat(fleet.status().problem()).contains(cause);
        assertThat(restarts()).endsWith("", "");
    }

    @Test
    void nothingWaitsIfNoClusterIsLeft() {
        fleet.signal(OperationControl.Signal.CANCEL);
        fleet.run(1);
        assertThat(fleet.stages())
                .containsExactly(Stage.SKIPPED, Stage.DONE, Stage.DONE, Stage.CANCELLED, Stage.CANCELLED);

        start(3);
        fleet.run(WAIT_SECONDS / 2);
        assertThat(fleet.status().status()).isEqualTo(Status.DONE);
    }
}
