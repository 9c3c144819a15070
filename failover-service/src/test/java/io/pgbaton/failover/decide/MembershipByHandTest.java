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
class MembershipByHandTest {

    private static final NodeId N1 = new NodeId(1);
    private static final NodeId N2 = new NodeId(2);
    private static final NodeId N3 = new NodeId(3);

    private final World world = World.ofNodes(3);

    private void ask(Request.Wish wish) {
        world.ask(wish);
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
        ask(new Request.UnregisterNode(N2, false));
        world.run(Duration.ofSeconds(30));

        assertThat(world.view().member(N2)).isEmpty();
        assertThat(world.told(EventKind.STANDBY_UNREGISTER)).isEqualTo(1);
        assertThat(world.logged(Decision.ViewChanged.class))
                .filteredOn(change -> change.view().member(N2).isPresent())
                .last()
                .satisfies(change -> assertThat(
                                change.view().member(N2).orElseThrow().electable())
                        .isFalse());
    }

    @Test
    void unregisteredNodeJoinsAgainWhenRegistered() {
        ask(new Request.UnregisterNode(N2, false));
        ask(new Request.RegisterNode(N2));
        world.run(Duration.ofSeconds(20));

        assertThat(member(N2).electable()).isTrue();
        ask(new Request.RegisterNode(N2));
        world.run(Duration.ofSeconds(2));
        assertThat(refusal()).contains("n2 is already a member of the cluster");
    }

    @Test
    void refusesToUnregisterPrimaryOrUnknownNode() {
        ask(new Request.UnregisterNode(N1, true));
        assertThat(refusal()).contains("n1 is the primary; run `pgbaton standby switchover` first");
        ask(new Request.UnregisterNode(new NodeId(9), false));
        assertThat(refusal()).contains("node 9 is not a member");
    }

    @Test
    void unregistersUpstreamOnlyWithForceAndMovesItsStandbyToPrimary() {
        world.run(Duration.ofSeconds(40));
        ask(new Request.FollowUpstream(N3, N2));
        assertThat(member(N3).upstream()).isEqualTo(N2);
        assertThat(member(N3).electable()).isFalse();

        ask(new Request.UnregisterNode(N2, false));
        assertThat(refusal()).contains("n3 streams from n2");
        ask(new Request.UnregisterNode(N2, true));
        world.run(Duration.ofSeconds(10));
        assertThat(world.view().member(N2)).isEmpty();
        assertThat(member(N3).upstream()).isEqualTo(N1);
    }

    @Test
    void keepsRequestedUpstreamUntilItIsChanged() {
        world.run(Duration.ofSeconds(40));
        ask(new Request.FollowUpstream(N3, N2));
        world.run(Duration.ofMinutes(2));
        assertThat(world.get(3).upstream).isEqualTo(N2);

        ask(new Request.FollowUpstream(N3, null));
        world.run(Duration.ofSeconds(10));
        assertThat(world.get(3).upstream).isEqualTo(N1);
        assertThat(member(N3).electable()).isTrue();
    }

    @Test
    void refusesToFollowSelfOrAsPrimaryOrInCycle() {
        ask(new Request.FollowUpstream(N2, N2));
        assertThat(refusal()).contains("node 2 is not another server of this cluster");
        ask(new Request.FollowUpstream(N1, N2));
        assertThat(refusal()).contains("n1 is the primary and cannot follow another node");
        world.run(Duration.ofSeconds(40));
        ask(new Request.FollowUpstream(N3, N2));
        ask(new Request.FollowUpstream(N2, N3));
        assertThat(refusal()).contains("n3 streams from n2, so this would create a replication cycle");
    }

    @Test
    void refusesRejoinOfStreamingStandby() {
        ask(new Request.RejoinNode(N3));

        assertThat(refusal()).contains("n3 is already a streaming standby");
    }

    @Test
    void stoppedStandbyStaysDownUntilStarted() {
        ask(new Request.ServeNode(N3, ServiceAction.STOP));
        world.run(Duration.ofSeconds(30));
        assertThat(world.get(3).state).isEqualTo(ServerState.STOPPED);
        assertThat(member(N3).electable()).isFalse();
        assertThat(world.logged(Decision.Rejoin.class))
                .noneMatch(rejoin -> rejoin.node().equals(N3));

        ask(new Request.ServeNode(N3, ServiceAction.START));
        world.run(Duration.ofSeconds(20));
        assertThat(world.get(3).state).isEqualTo(ServerState.RUNNING);
        assertThat(member(N3).electable()).isTrue();
    }

    @Test
    void stoppedStandbyStaysDownThroughFailoverAndRejoin() {
        ask(new Request.ServeNode(N3, ServiceAction.STOP));
        world.run(Duration.ofSeconds(10));
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(10)))
                .isTrue();
        world.run(Duration.ofSeconds(20));
        assertThat(world.get(3).state).isEqualTo(ServerState.STOPPED);

        ask(new Request.RejoinNode(N3));
        assertThat(refusal()).contains("n3 was stopped by an operator; start it");
    }

    @Test
    void startsStoppedStandbyWhileClusterHasNoPrimary() {
        ask(new Request.ServeNode(N2, ServiceAction.STOP));
        ask(new Request.ServeNode(N3, ServiceAction.STOP));
        world.run(Duration.ofSeconds(10));
        world.get(1).stubborn = true;
        world.get(1).crash();
        world.run(Duration.ofSeconds(5));
        assertThat(world.isSteady(1)).isFalse();

        ask(new Request.ServeNode(N3, ServiceAction.RESTART));
        ask(new Request.ServeNode(N3, ServiceAction.START));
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
        strict.ask(new Request.ServeNode(N3, ServiceAction.STOP));
        strict.run(Duration.ofSeconds(2));
        assertThat(strict.last(EventKind.REQUEST_REFUSED).outcome().details())
                .contains("strict synchronous mode requires n3, and no other standby can replace it, so commits would block");
        strict.ask(new Request.UnregisterNode(N3, true));
        strict.run(Duration.ofSeconds(2));
        assertThat(strict.last(EventKind.REQUEST_REFUSED).outcome().details())
                .contains("strict synchronous mode requires n3, and no other standby can replace it; add");
        assertThat(strict.get(3).state).isEqualTo(ServerState.RUNNING);
    }

    @Test
    void reloadsPrimaryButRefusesToStopOrRestartIt() {
        ask(new Request.ServeNode(N1, ServiceAction.RELOAD));
        assertThat(world.logged(Decision.Serve.class))
                .singleElement()
                .satisfies(serve -> assertThat(serve.node()).isEqualTo(N1));
        ask(new Request.ServeNode(N1, ServiceAction.RESTART));
        assertThat(refusal()).contains("n1 is the primary; run `pgbaton standby switchover` first");
        ask(new Request.ServeNode(N1, ServiceAction.STOP));
        assertThat(refusal()).contains("`pgbaton standby switchover` first, then stop it");
        ask(new Request.ServeNode(N2, ServiceAction.START));
        assertThat(refusal()).contains("n2 is already running");
    }

    @Test
    void promotesOnRequestOnlyWhenPrimaryIsDown() {
        ask(new Request.PromoteStandby(N2));
        assertThat(refusal()).contains("primary n1 is not down");
        ask(new Request.Pause("maintenance", null));
        world.get(1).crash();
        world.get(1).stubborn = true;
        world.run(Duration.ofSeconds(5));
        assertThat(world.isSteady(2)).isFalse();

        world.ask(new Request.PromoteStandby(N3));
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(10)))
                .isTrue();
    }
}
