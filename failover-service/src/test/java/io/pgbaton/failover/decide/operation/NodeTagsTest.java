package io.pgbaton.failover.decide.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.text.NodeTags;
import io.pgbaton.failover.script.World;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeTagsTest {

    private static final NodeId SECOND = new NodeId(2);

    private final ScriptedFleet fleet = new ScriptedFleet(1, 3);
    private final World world = fleet.first();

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
    void asynchronousStandbyReplacesThePromotedOne() {
        policy("on", "priority");
        world.get(1).crash();
        fleet.until(() -> world.isSteady(2));
        assertThat(set()).containsExactly(3);
    }

    @Test
    void switchoverToAsynchronousStandbySucceedsOrLeavesPrimaryRunning() {
        policy("on", "priority");
        world.submit(new Request.Switchover(new NodeId(3)));
        fleet.run(30);
        assertThat(world.isSteady(3) || world.logged(Decision.Fence.class).isEmpty())
                .isTrue();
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
