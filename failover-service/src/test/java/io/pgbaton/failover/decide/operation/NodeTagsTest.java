package io.pgbaton.failover.decide.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.text.NodeTags;
import io.pgbaton.failover.script.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeTagsTest {

    private static final NodeId SECOND = new NodeId(2);

    private final ScriptedFleet fleet = new ScriptedFleet(1, 3);
    private final World world = fleet.first();

    @BeforeEach
    void enableInspections() {
        world.agents.values().forEach(agent -> agent.inspects = true);
    }

    private void policy(String mode, String selection) {
        fleet.complete(new OperationAction.SetPolicy(
                Map.of("synchronous_mode", mode, "synchronous_selection", selection), List.of()));
        fleet.run(10);
    }

    private void tag(int node, String tags) {
        world.submit(new Request.TagNode(new NodeId(node), NodeTags.parse(tags), List.of()));
        fleet.run(2);
    }

    private List<Integer> set() {
        return world.view().policy().commitsWaitFor().orElseThrow().standbys().stream()
                .map(NodeId::value)
                .toList();
    }

    @Test
    void nosyncLeavesTheSetUnlessStrictModeNeedsIt() {
        policy("strict", "quorum");
        tag(2, "NoSync=Yes");
        assertThat(set()).containsExactly(3);
        tag(3, "sync_priority=0");
        assertThat(world.last(EventKind.REQUEST_REFUSED).outcome().details()).contains("requires n3");
        assertThat(set()).containsExactly(3);
    }

    @Test
    void prioritySelectsAndNosyncOverridesIt() {
        policy("on", "priority");
        assertThat(set()).containsExactly(2);
        tag(3, "sync_priority=2");
        assertThat(set()).containsExactly(3);
        tag(3, "nosync=true");
        assertThat(set()).containsExactly(2);
        tag(2, "sync_priority=0");
        assertThat(set()).isEmpty();
        tag(2, "nosync=false");
        assertThat(set()).containsExactly(2);
        tag(3, "nosync=false");
        policy("on", "quorum");
        assertThat(set()).containsExactly(2, 3);
    }

    @Test
    void priorityReplacesStoppedOrManualStandby() {
        policy("on", "priority");
        world.get(2).silent = true;
        fleet.run(10);
        world.get(2).silent = false;
        fleet.run(20);
        assertThat(set()).containsExactly(3);

        world.get(3).election(100, "default", false);
        fleet.run(5);
        assertThat(set()).containsExactly(2);
    }

    @Test
    void numberOfSynchronousStandbysFollowsPolicy() {
        policy("on", "priority");
        for (int count : List.of(2, 1)) {
            fleet.complete(
                    new OperationAction.SetPolicy(Map.of("synchronous_standbys", Integer.toString(count)), List.of()));
            fleet.run(5);
            assertThat(set()).hasSize(count);
            assertThat(world.view().policy().commitsWaitFor().orElseThrow().required())
                    .isEqualTo(count);
        }
    }

    @Test
    void asynchronousStandbyReplacesThePromotedOne() {
        policy("on", "priority");
        world.get(1).crash();
        fleet.until(() -> world.isSteady(2));
        assertThat(set()).containsExactly(3);
    }

    @Test
    void switchoverToAsynchronousStandbyNamesTheTagToChange() {
        policy("on", "priority");
        NodeId third = new NodeId(3);
        Request.Switchover now = new Request.Switchover(third);
        Request.Switchover later =
                new Request.Switchover(third, false, world.now().plusSeconds(3_600));
        assertThat(List.of(now, later))
                .allSatisfy(wish -> assertThat(world.check(wish)).asString().contains("sync_priority"));

        tag(3, "nosync=true");
        assertThat(List.of(now, later))
                .allSatisfy(wish -> assertThat(world.check(wish)).asString().contains("nosync"));

        tag(3, "nosync=false, sync_priority=2");
        world.submit(now);
        fleet.until(() -> world.isSteady(3));
    }

    @ParameterizedTest
    @CsvSource({
        "on, priority, 3, sync_priority=2",
        "strict, priority, 3, sync_priority=2",
        "on, priority, 2, nosync=true",
        "on, quorum, 2, nosync=true"
    })
    void operationsSwitchOverAlthoughFirstChoiceIsAsynchronous(String mode, String selection, int node, String tags) {
        policy(mode, selection);
        tag(node, tags);

        fleet.complete(new OperationAction.Drill());
        fleet.run(10);
        assertThat(world.isSteady(1)).isTrue();
        assertThat(set()).containsExactly(3);

        fleet.complete(new OperationAction.Evacuate(new Place("east", null)));
        assertThat(world.isSteady(1)).isFalse();
        fleet.complete(new OperationAction.Restore(null));
        Optional<NodeId> before = world.view().primary();
        fleet.complete(new OperationAction.Restart(null));
        assertThat(world.view().primary()).isNotEqualTo(before);
    }

    @Test
    void siteSwitchMakesItsTargetSynchronous() {
        policy("on", "priority");
        world.get(3).election(100, "west", true);
        fleet.complete(new OperationAction.DefineSite(List.of("west")));

        fleet.complete(new OperationAction.SwitchSite("west"));

        assertThat(world.isSteady(3)).isTrue();
    }

    @Test
    void refusesDrillThatCouldNotReturn() {
        policy("on", "quorum");
        tag(1, "nosync=true");

        fleet.start(new OperationAction.Drill(), 1);
        fleet.reach(OperationControl.Status.FAILED);

        assertThat(fleet.status().problem()).contains("n1 has the tag nosync");
        assertThat(world.logged(Decision.Fence.class)).isEmpty();
    }

    @Test
    void rollingRestartDrainsStandbyFirst() {
        policy("on", "priority");
        fleet.start(new OperationAction.Restart(null), 1);
        fleet.until(this::isDrained);
        fleet.run(9);
        assertThat(world.get(2).starts).isZero();
        assertThat(set()).containsExactly(3);
        fleet.signal(OperationControl.Signal.PAUSE);
        fleet.until(() -> !isDrained());
        fleet.signal(OperationControl.Signal.RESUME);
        fleet.reach(OperationControl.Status.DONE);
        assertThat(isDrained()).isFalse();
        assertThat(world.get(2).starts).isOne();
    }

    private boolean isDrained() {
        return world.view().policy().managedState().drains(SECOND);
    }
}
