package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests what the agent does with PgBouncer in each phase of a switchover or failover to node 2.
class PoolerPlanTest {

    private static final NodeId N2 = new NodeId(2);
    private static final RequestId REQUEST = new RequestId("r1");
    private static final Phase.Switchover SWITCHOVER = new Phase.Switchover(REQUEST, N2);
    private static final PoolerPlan RESUME = new PoolerPlan.RouteTo(N2);
    private static final PoolerPlan HOLD = new PoolerPlan.PauseClients(REQUEST);
    private static final PoolerPlan STAY = new PoolerPlan.Unchanged();

    private static PoolerPlan plan(Phase phase, boolean holds, long millis) {
        return plan(phase, new PoolerPlan.History(holds ? REQUEST : null, millis, null));
    }

    private static PoolerPlan plan(Phase phase, PoolerPlan.History done) {
        return PoolerPlan.of(Situations.view(4, 5, 2, phase), done);
    }

    private static Phase freezing(Phase.Switchover switchover) {
        return new Phase.Freezing(new Term(6), Reason.PRIMARY_RELEASED, true, switchover);
    }

    @Test
    void pausesClientsFromStopUntilPromotion() {
        assertThat(plan(new Phase.Stopping(SWITCHOVER), false, 0)).isEqualTo(HOLD);
        assertThat(plan(freezing(SWITCHOVER), true, 100)).isEqualTo(HOLD);
        assertThat(plan(new Phase.Promoting(N2, Reason.SWITCHOVER_REQUESTED, SWITCHOVER), true, 200))
                .isEqualTo(HOLD);
        assertThat(plan(new Phase.Steady(), true, 300)).isEqualTo(RESUME);
    }

    @Test
    void resumesClientsAfterMaximumPause() {
        long tooLong = PoolerPlan.MAX_PAUSE_MILLIS + 1;
        assertThat(plan(freezing(SWITCHOVER), true, tooLong)).isEqualTo(RESUME);
        assertThat(plan(new Phase.Stopping(SWITCHOVER), true, tooLong)).isEqualTo(RESUME);
        assertThat(plan(new Phase.Halted(Reason.NO_CANDIDATE, ""), true, 100)).isEqualTo(RESUME);
    }

    @Test
    void pausesOnlyOncePerSwitchover() {
        PoolerPlan.History finished = new PoolerPlan.History(null, 0, REQUEST);
        assertThat(plan(new Phase.Stopping(SWITCHOVER), finished)).isEqualTo(RESUME);
        RequestId next = new RequestId("r2");
        assertThat(plan(new Phase.Stopping(new Phase.Switchover(next, N2)), finished))
                .isEqualTo(new PoolerPlan.PauseClients(next));
    }

    @Test
    void preparesRouteOnlyWhenFailedPrimaryIsReplaced() {
        Phase failover = new Phase.Promoting(new NodeId(1), Reason.PRIMARY_SILENT, null);
        assertThat(plan(failover, false, 0)).isEqualTo(new PoolerPlan.PrepareRoute(N2));
        assertThat(plan(failover, true, 100)).as("paused clients keep waiting").isEqualTo(STAY);
        assertThat(plan(new Phase.Promoting(N2, Reason.PRIMARY_CAME_BACK, null), false, 0))
                .isEqualTo(STAY);
    }

    @Test
    void doesNotPauseDuringFailover() {
        assertThat(plan(new Phase.Promoting(N2, Reason.PRIMARY_SILENT, null), false, 0))
                .isEqualTo(STAY);
        assertThat(plan(freezing(SWITCHOVER), false, 0)).isEqualTo(STAY);
        assertThat(plan(new Phase.Steady(), false, 0)).isEqualTo(RESUME);
    }

    @Test
    void resumesClientsThatPreviousAgentMayHavePaused() {
        assertThat(plan(freezing(SWITCHOVER), false, PoolerPlan.MAX_PAUSE_MILLIS + 1))
                .isEqualTo(RESUME);
    }

    @Test
    void resumesClientsOfRemovedCluster() {
        ClusterView removed = new ClusterView(
                new ClusterId("orders"), 9, ClusterView.Reign.NONE, new Phase.Unregistered(), List.of());
        assertThat(PoolerPlan.of(removed, new PoolerPlan.History(REQUEST, 100, null)))
                .isEqualTo(new PoolerPlan.ResumeClients());
    }

    @Test
    void doesNothingWithoutPrimary() {
        ClusterView none = ClusterView.empty(new ClusterId("orders"));
        assertThat(PoolerPlan.of(none, new PoolerPlan.History(null, 0, null))).isEqualTo(STAY);
    }
}
