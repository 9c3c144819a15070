package io.pgbaton.failover.decide.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.fleet.WhatIf;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.DrillResult;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.request.Feasibility;
import io.pgbaton.failover.script.World;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Elections and planned actions with damaged nodes (rule P7).
class UnfitNodesTest {

    private static final Defect HBA = Defect.of("hba", Defect.Impact.CLIENTS, "rejects clients", "add the line");
    private static final Defect START = Defect.of("configuration", Defect.Impact.RESTART, "would not start", "fix it");
    private static final OperationAction RESTART = new OperationAction.Restart(null);
    private static final NodeId N2 = new NodeId(2);

    private final ScriptedFleet fleet = new ScriptedFleet(1, 3);
    private final World world = fleet.first();

    @BeforeEach
    void enableInspections() {
        world.agents.values().forEach(agent -> agent.inspects = true);
        fleet.run(1);
    }

    @ParameterizedTest
    @CsvSource({"0, 3", "1, 2"})
    void fitnessOutranksPriorityButNotWalOfLostHost(long lead, int winner) {
        world.get(2).election(200, "east", true).lsn += lead;
        report(2, HBA);
        WhatIf prediction = world.whatIf(1);

        world.get(1).silent = true;
        fleet.run(10);

        assertThat(world.isSteady(winner)).isTrue();
        assertThat(prediction.outcome().primary()).isEqualTo(new NodeId(winner));
        assertThat(winner == 2 ? prediction.blockers() : prediction.warnings()).containsExactly(HBA.describe("n2"));
    }

    @Test
    void unfitStandbyTakesOverIfCrashedPrimaryStaysDown() {
        report(2, HBA);
        report(3, HBA);
        world.get(1).crash();
        fleet.run(2);
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().details()).contains("no standby is fit");

        fleet.run(60);
        assertThat(world.isSteady(2)).isTrue();
    }

    @Test
    void switchoverSeesUnreportedDamageAndCanBeForced() {
        world.get(2).defects = List.of(HBA);
        RequestId refused = world.submit(new Request.Switchover(N2));
        fleet.run(20);
        assertThat(world.resultOf(refused).outcome().details()).contains("add the line", "--force");

        world.submit(new Request.Switchover(N2, true, null));
        fleet.run(5);
        assertThat(world.isSteady(2)).isTrue();
    }

    @Test
    void defectThatThePrimarySharesOnlyWarns() {
        report(1, HBA);
        report(2, HBA);
        assertThat(world.check(new Request.Switchover(N2)))
                .isInstanceOfSatisfying(
                        Feasibility.Possible.class,
                        plan -> assertThat(plan.steps()).contains("warning: " + HBA.describe("n2")));
    }

    @Test
    void agentThatDoesNotRespondOnlyDelaysSwitchover() {
        world.get(3).ignoresCommands = true;
        world.submit(new Request.Switchover(N2));
        fleet.run(12);
        assertThat(world.isSteady(2)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void restartStopsBeforeItsFirstStep(int node) {
        world.get(node).defects = List.of(START);
        assertThat(failure(RESTART)).contains(START.describe("n" + node));
        assertThat(world.agents.values()).allMatch(agent -> agent.starts == 0);
    }

    @Test
    void restartDoesNotMovePrimaryToManualNode() {
        Stream.of(2, 3).forEach(node -> world.get(node).election(100, "west", false));
        fleet.run(2);
        fleet.complete(RESTART);
        assertThat(world.isSteady(1)).isTrue();
        assertThat(failure(new OperationAction.Drill())).contains("failover=manual");
    }

    @Test
    void drillReturnsAndRecordsOnlySuccess() {
        fleet.complete(new OperationAction.Drill());
        DrillResult drill =
                Objects.requireNonNull(world.view().policy().managedState().drill());
        assertThat(drill.standby()).isEqualTo("n2");
        assertThat(drill.gapMillis()).isNotNull();

        world.get(2).stepProblem = "the check failed";
        assertThat(failure(new OperationAction.Drill())).contains("n2: the check failed");
        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.view().policy().managedState().drill()).isEqualTo(drill);
    }

    @Test
    void strictModeRefusesSiteWithAllStandbys() {
        fleet.complete(new OperationAction.SetPolicy(Map.of("synchronous_mode", "strict"), List.of()));
        assertThat(failure(new OperationAction.DefineSite(List.of("default")))).contains("strict synchronous");
    }

    @Test
    void siteSwitchIsCheckedBeforeRemoteNodesVote() {
        fleet.complete(new OperationAction.DefineSite(List.of("default")));
        world.get(1).readiness = new Readiness(0L, 1, 0, new Readiness.Spare(9, 9, Long.MAX_VALUE));
        fleet.run(10);
        assertThat(failure(new OperationAction.SwitchSite("default"))).contains("not ready: n1 has 1 prepared");
    }

    private void report(int node, Defect defect) {
        world.get(node).defects = List.of(defect);
        world.get(node).reportedDefects = List.of(defect);
        fleet.run(2);
    }

    private @Nullable String failure(OperationAction action) {
        fleet.start(action, 1);
        fleet.reach(OperationControl.Status.FAILED);
        return fleet.status().problem();
    }
}
