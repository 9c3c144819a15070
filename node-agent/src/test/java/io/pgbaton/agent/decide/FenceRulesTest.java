package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests when a node must fence itself (rules L3, L4, L7, F8, F9, F10).
class FenceRulesTest {

    @Test
    void fencesPrimaryWhoseServerCrashed() {
        assertThat(Situations.atTerm(5)
                        .steady(5, 2)
                        .serverIs(ServerState.CRASHED, Role.PRIMARY)
                        .next())
                .isEqualTo(new Move.Fence(new Term(5), Move.ShutdownMode.AT_ONCE, "PostgreSQL is down"));
    }

    /// C2: a server without a lease may be one that is being adopted under the same name.
    @Test
    void fencesPrimaryOfRemovedClusterOnlyIfItHoldsLease() {
        ClusterView view = new ClusterView(
                Situations.CLUSTER,
                2,
                new ClusterView.Reign(new Term(5), null, null, null),
                new Phase.Unregistered(),
                List.of());
        Situations removed = Situations.atTerm(5)
                .steady(5, 2)
                .withDecision(new Decision.ViewChanged(view, 1, Reason.CLUSTER_REMOVED, ""))
                .serverIs(ServerState.RUNNING, Role.PRIMARY);

        assertThat(removed.leased(5, 2_000).next())
                .isEqualTo(new Move.Fence(new Term(5), Move.ShutdownMode.AT_ONCE, "the cluster was removed"));
        assertThat(removed.withState(NodeState.NEW).next()).isInstanceOf(Move.Stay.class);
    }

    /// An agent that never saw its server running cannot know that it has stopped.
    @Test
    void fencesPrimaryWithMissingDataOnlyIfSeenRunning() {
        Situations steady = Situations.atTerm(5).steady(5, 2).leased(5, 2_000);
        assertThat(steady.serverIs(ServerState.NO_DATA, Role.PRIMARY).next())
                .isEqualTo(new Move.Fence(new Term(5), Move.ShutdownMode.AT_ONCE, "PostgreSQL is down"));
        MoveSituation.Server unseen = Situations.serverOf(ServerState.NO_DATA, null, null, MoveSituation.Upstream.NONE);
        assertThat(steady.server(unseen).next()).isInstanceOf(Move.Stay.class);
    }

    @Test
    void fencesHungPrimaryImmediately() {
        assertThat(Situations.atTerm(5)
                        .steady(5, 2)
                        .serverIs(ServerState.HUNG, Role.PRIMARY)
                        .next())
                .isInstanceOfSatisfying(Move.Fence.class, fence -> {
                    assertThat(fence.term()).isEqualTo(new Term(5));
                    assertThat(fence.how()).isEqualTo(Move.ShutdownMode.AT_ONCE);
                });
    }

    @Test
    void killsFencedServerThatBecameWritable() {
        NodeState fenced = NodeState.NEW.adopt(new Term(5), 1).fence(new Term(5));
        assertThat(Situations.atTerm(5)
                        .withState(fenced)
                        .steady(5, 2)
                        .serverIs(ServerState.RUNNING, Role.PRIMARY)
                        .next())
                .isInstanceOfSatisfying(
                        Move.Fence.class, fence -> assertThat(fence.how()).isEqualTo(Move.ShutdownMode.AT_ONCE));
    }

    @Test
    void fencesWritableServerWhenNewerPrimaryExists() {
        assertThat(Situations.atTerm(5)
                        .promoting(6, 1)
                        .serverIs(ServerState.RUNNING, Role.PRIMARY)
                        .next())
                .isInstanceOfSatisfying(
                        Move.Fence.class, fence -> assertThat(fence.term()).isEqualTo(new Term(5)));
    }

    @Test
    void returningOldPrimaryFencesAndRejoins() {
        Situations back = Situations.atTerm(5).steady(6, 1).serverIs(ServerState.CRASHED, Role.PRIMARY);
        assertThat(back.next()).isInstanceOf(Move.Fence.class);
        NodeState fenced = NodeState.NEW.adopt(new Term(5), 1).fence(new Term(5));
        assertThat(back.withState(fenced).next()).isEqualTo(new Move.Rejoin(new NodeId(1), true));
    }

    @Test
    void fencesPrimaryThatRestartedAsStandby() {
        assertThat(Situations.atTerm(5)
                        .steady(5, 2)
                        .serverIs(ServerState.RUNNING, Role.STANDBY)
                        .next())
                .isInstanceOfSatisfying(
                        Move.Fence.class, fence -> assertThat(fence.how()).isEqualTo(Move.ShutdownMode.AT_ONCE));
    }

    @Test
    void f10FencesUnusedReaffirmedTermWhenElectionOpens() {
        Situations given = Situations.atTerm(5).reaffirmed(6);
        assertThat(given.serverIs(ServerState.RUNNING, Role.STANDBY).next()).isNotInstanceOf(Move.Fence.class);
        Situations electing = given.elected(7);
        Move.Fence fence = new Move.Fence(new Term(6), Move.ShutdownMode.AT_ONCE, "PostgreSQL restarted as a standby");
        assertThat(electing.serverIs(ServerState.RUNNING, Role.STANDBY).next()).isEqualTo(fence);
        assertThat(electing.leased(5, 2_000)
                        .serverIs(ServerState.RUNNING, Role.STANDBY)
                        .next())
                .isEqualTo(fence);
        assertThat(electing.serverIs(ServerState.CRASHED, Role.STANDBY).next())
                .isInstanceOfSatisfying(
                        Move.Fence.class, gone -> assertThat(gone.term()).isEqualTo(new Term(6)));
        assertThat(electing.leased(5, 2_000)
                        .serverIs(ServerState.RUNNING, Role.PRIMARY)
                        .next())
                .isNotInstanceOf(Move.Fence.class);
    }

    @Test
    void f9UnpromotedCandidatePromisesNextTermAsStandby() {
        Situations electing = Situations.atTerm(5).promoting(6, 2).freezing(6, 2, 7);
        assertThat(electing.next()).isInstanceOf(Move.Freeze.class);
        // unless its claim had already succeeded
        assertThat(electing.leased(6, 2_000).next())
                .isInstanceOfSatisfying(
                        Move.Fence.class, fence -> assertThat(fence.term()).isEqualTo(new Term(6)));
    }

    @Test
    void l3FencesOnLeaseExpiryInAnyServerState() {
        Situations due = Situations.atTerm(5).steady(5, 2).leased(5, Situations.RULES.actBefore());
        Move.Fence fence = new Move.Fence(new Term(5), Move.ShutdownMode.FAST, "the lease of term 5 expired");
        assertThat(due.serverIs(ServerState.RUNNING, Role.PRIMARY).next()).isEqualTo(fence);
        assertThat(due.serverIs(ServerState.RUNNING, Role.STANDBY).next()).isEqualTo(fence);
        assertThat(due.serverIs(ServerState.HUNG, Role.PRIMARY).next()).isEqualTo(fence);
        assertThat(due.past(Situations.historyOf(false, false, 0, true, Long.MAX_VALUE))
                        .next())
                .isEqualTo(fence);
        assertThat(due.leased(5, Situations.RULES.actBefore() + 1)
                        .serverIs(ServerState.RUNNING, Role.PRIMARY)
                        .next())
                .isInstanceOf(Move.Adopt.class);
        // past the deadline or inside the guard's margin, there is no time for a fast shutdown
        assertThat(due.leased(5, Situations.RULES.killBefore())
                        .serverIs(ServerState.RUNNING, Role.PRIMARY)
                        .next())
                .isEqualTo(new Move.Fence(new Term(5), Move.ShutdownMode.AT_ONCE, "the lease of term 5 expired"));
    }

    @Test
    void l3FencesWritableServerWithoutLease() {
        Situations writable = Situations.atTerm(5).steady(5, 2).serverIs(ServerState.RUNNING, Role.PRIMARY);
        assertThat(writable.next())
                .isEqualTo(new Move.Fence(
                        new Term(5), Move.ShutdownMode.AT_ONCE, "the server is writable without a lease"));
    }

    /// The view and the promote command are separate records, and the agent can decide between them.
    @Test
    void c4WritableServerEntersItsFirstTermOnlyThroughThePromotion() {
        Situations registered = Situations.atTerm(0).promoting(1, 2).serverIs(ServerState.RUNNING, Role.PRIMARY);

        assertThat(registered.next()).isInstanceOf(Move.Stay.class);
        assertThat(registered.promoteMe(1).next()).isInstanceOf(Move.Promote.class);
    }

    @Test
    void l3FenceForMissingLeaseKeepsPendingPromotionPossible() {
        assertThat(Situations.atTerm(5)
                        .promoting(6, 2)
                        .promoteMe(6)
                        .serverIs(ServerState.RUNNING, Role.PRIMARY)
                        .next())
                .isInstanceOfSatisfying(
                        Move.Fence.class, fence -> assertThat(fence.term()).isEqualTo(new Term(5)));
    }

    @Test
    void f9FirstPrimaryClaimsUnlessElectionOpensFirst() {
        Situations registered =
                Situations.atTerm(0).promoting(1, 2).promoteMe(1).serverIs(ServerState.RUNNING, Role.PRIMARY);
        assertThat(registered.next()).isInstanceOf(Move.Promote.class);
        assertThat(registered.freezing(1, 2, 2).next())
                .isInstanceOfSatisfying(
                        Move.Fence.class, fence -> assertThat(fence.term()).isEqualTo(new Term(1)));
    }

    @Test
    void switchoverStopsPrimaryCleanlyOnce() {
        Situations asked =
                Situations.atTerm(5).steady(5, 2).leased(5, 2_000).serverIs(ServerState.RUNNING, Role.PRIMARY);
        asked = asked.withDecision(new Decision.Fence(Situations.CLUSTER, 1, new Term(5), Situations.ME));
        assertThat(asked.next())
                .isInstanceOfSatisfying(
                        Move.Fence.class, fence -> assertThat(fence.how()).isEqualTo(Move.ShutdownMode.CLEAN));
        NodeState fenced = NodeState.NEW.adopt(new Term(5), 1).fence(new Term(5));
        assertThat(asked.unleased()
                        .withState(fenced)
                        .serverIs(ServerState.STOPPED, Role.PRIMARY)
                        .next())
                .isInstanceOf(Move.Start.class);
    }
}
