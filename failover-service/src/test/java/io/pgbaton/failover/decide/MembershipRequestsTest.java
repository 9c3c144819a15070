package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.decide.membership.SynchronousSetTest;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Operator requests for single members, in a cluster of three nodes whose primary is n1.
class MembershipRequestsTest {

    private static final NodeId N1 = new NodeId(1);
    private static final NodeId N2 = new NodeId(2);
    private static final NodeId N3 = new NodeId(3);

    private final World world = World.ofNodes(3);

    private void submit(Request.Wish action) {
        world.submit(action);
        world.run(Duration.ofSeconds(2));
    }

    private String refusal() {
        return world.last(EventKind.REQUEST_REFUSED).outcome().details();
    }

    private ClusterView.Member member(NodeId node) {
        return world.view().member(node).orElseThrow();
    }

    @Test
    void unregisteredNodeStaysOutWhileItsAgentRuns() {
        submit(new Request.UnregisterNode(N2, false));
        world.run(Duration.ofSeconds(30));

        assertThat(world.view().member(N2)).isEmpty();
        assertThat(world.count(EventKind.STANDBY_UNREGISTER)).isEqualTo(1);
        assertThat(world.logged(Decision.ViewChanged.class))
                .filteredOn(change -> change.view().member(N2).isPresent())
                .last()
                .satisfies(change -> assertThat(
                                change.view().member(N2).orElseThrow().electable())
                        .isFalse());
    }

    @Test
    void unregisteredNodeJoinsAgainWhenRegistered() {
        submit(new Request.UnregisterNode(N2, false));
        submit(new Request.RegisterNode(N2));
        world.run(Duration.ofSeconds(20));

        assertThat(member(N2).electable()).isTrue();
        submit(new Request.RegisterNode(N2));
        world.run(Duration.ofSeconds(2));
        assertThat(refusal()).contains("n2 is already a member of the cluster");
    }

    @Test
    void refusesToUnregisterPrimaryOrUnknownNode() {
        submit(new Request.UnregisterNode(N1, true));
        assertThat(refusal()).contains("n1 is the primary; run `pgbaton standby switchover` first");
        submit(new Request.UnregisterNode(new NodeId(9), false));
        assertThat(refusal()).contains("node 9 is not a member");
    }

    @Test
    void unregistersUpstreamOnlyWithForceAndMovesItsStandbyToPrimary() {
        world.run(Duration.ofSeconds(40));
        submit(new Request.FollowUpstream(N3, N2));
        assertThat(member(N3).upstream()).isEqualTo(N2);
        assertThat(member(N3).electable()).isFalse();

        submit(new Request.UnregisterNode(N2, false));
        assertThat(refusal()).contains("n3 streams from n2");
        submit(new Request.UnregisterNode(N2, true));
        world.run(Duration.ofSeconds(10));
        assertThat(world.view().member(N2)).isEmpty();
        assertThat(member(N3).upstream()).isEqualTo(N1);
    }

    @Test
    void keepsRequestedUpstreamUntilItIsChanged() {
        world.run(Duration.ofSeconds(40));
        submit(new Request.FollowUpstream(N3, N2));
        world.run(Duration.ofMinutes(2));
        assertThat(world.get(3).upstream).isEqualTo(N2);

        submit(new Request.FollowUpstream(N3, null));
        world.run(Duration.ofSeconds(10));
        assertThat(world.get(3).upstream).isEqualTo(N1);
        assertThat(member(N3).electable()).isTrue();
    }

    @Test
    void refusesToFollowSelfOrAsPrimaryOrInCycle() {
        submit(new Request.FollowUpstream(N2, N2));
        assertThat(refusal()).contains("node 2 is not another server of this cluster");
        submit(new Request.FollowUpstream(N1, N2));
        assertThat(refusal()).contains("n1 is the primary and cannot follow another node");
        world.run(Duration.ofSeconds(40));
        submit(new Request.FollowUpstream(N3, N2));
        submit(new Request.FollowUpstream(N2, N3));
        assertThat(refusal()).contains("n3 streams from n2, so this would create a replication cycle");
    }

    @Test
    void refusesRejoinOfStreamingStandby() {
        submit(new Request.RejoinNode(N3));

        assertThat(refusal()).contains("n3 is already a streaming standby");
    }

    @Test
    void stoppedStandbyStaysDownUntilStarted() {
        submit(new Request.ServeNode(N3, ServiceAction.STOP));
        world.run(Duration.ofSeconds(30));
        assertThat(world.get(3).state).isEqualTo(ServerState.STOPPED);
        assertThat(member(N3).electable()).isFalse();
        assertThat(world.logged(Decision.Rejoin.class))
                .noneMatch(rejoin -> rejoin.node().equals(N3));

        submit(new Request.ServeNode(N3, ServiceAction.START));
        world.run(Duration.ofSeconds(20));
        assertThat(world.get(3).state).isEqualTo(ServerState.RUNNING);
        assertThat(member(N3).electable()).isTrue();
    }

    @Test
    void stoppedStandbyStaysDownThroughFailoverAndRejoin() {
        submit(new Request.ServeNode(N3, ServiceAction.STOP));
        world.run(Duration.ofSeconds(10));
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(10)))
                .isTrue();
        world.run(Duration.ofSeconds(20));
        assertThat(world.get(3).state).isEqualTo(ServerState.STOPPED);

        submit(new Request.RejoinNode(N3));
        assertThat(refusal()).contains("n3 was stopped by an operator; start it");
    }

    @Test
    void startsStoppedStandbyWhileClusterHasNoPrimary() {
        submit(new Request.ServeNode(N2, ServiceAction.STOP));
        submit(new Request.ServeNode(N3, ServiceAction.STOP));
        world.run(Duration.ofSeconds(10));
        world.get(1).ignoresCommands = true;
        world.get(1).crash();
        world.run(Duration.ofSeconds(5));
        assertThat(world.isSteady(1)).isFalse();

        submit(new Request.ServeNode(N3, ServiceAction.RESTART));
        submit(new Request.ServeNode(N3, ServiceAction.START));
        assertThat(world.get(3).state).isEqualTo(ServerState.RUNNING);
    }

    @Test
    void refusesToStopOrUnregisterRequiredSynchronousStandby() {
        World strict = SynchronousSetTest.world(3, SynchronousRules.Mode.STRICT, 2);
        assertThat(strict.runUntil(
                        () -> strict.view()
                                .policy()
                                .commitsWaitFor()
                                .filter(set -> set.required() == 2)
                                .isPresent(),
                        Duration.ofSeconds(30)))
                .isTrue();
        strict.submit(new Request.ServeNode(N3, ServiceAction.STOP));
        strict.run(Duration.ofSeconds(2));
        assertThat(strict.last(EventKind.REQUEST_REFUSED).outcome().details())
                .contains(
                        "strict synchronous mode requires n3, and no other standby can replace it, so commits would block");
        strict.submit(new Request.UnregisterNode(N3, true));
        strict.run(Duration.ofSeconds(2));
        assertThat(strict.last(EventKind.REQUEST_REFUSED).outcome().details())
                .contains("strict synchronous mode requires n3, and no other standby can replace it; add");
        assertThat(strict.get(3).state).isEqualTo(ServerState.RUNNING);
    }

    @Test
    void reloadsPrimaryButRefusesToStopIt() {
        submit(new Request.ServeNode(N1, ServiceAction.RELOAD));
        assertThat(world.logged(Decision.Serve.class))
                .singleElement()
                .satisfies(serve -> assertThat(serve.node()).isEqualTo(N1));
        submit(new Request.ServeNode(N1, ServiceAction.STOP));
        assertThat(refusal()).contains("`pgbaton standby switchover` first, then stop it");
        submit(new Request.ServeNode(N2, ServiceAction.START));
        assertThat(refusal()).contains("n2 is already running");
    }

    @Test
    void promotesOnRequestOnlyWhenPrimaryIsDown() {
        submit(new Request.PromoteStandby(N2));
        assertThat(refusal()).contains("primary n1 is not down");
        submit(new Request.Pause("maintenance", null));
        world.get(1).crash();
        world.get(1).ignoresCommands = true;
        world.run(Duration.ofSeconds(5));
        assertThat(world.isSteady(2)).isFalse();

        world.submit(new Request.PromoteStandby(N3));
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(10)))
                .isTrue();
    }
}
