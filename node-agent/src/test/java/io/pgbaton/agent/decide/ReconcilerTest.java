package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.ServiceAction;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ReconcilerTest {

    @Test
    void everyCommandHasMatchingMove() {
        var moves = Arrays.stream(Move.class.getPermittedSubclasses())
                .map(Class::getSimpleName)
                .toList();
        assertThat(Decision.NodeCommand.class.getPermittedSubclasses())
                .allSatisfy(command -> assertThat(moves)
                        .contains(command.getSimpleName().equals("Start") ? "Start" : command.getSimpleName()));
    }

    @Test
    void doesNothingUntilDecisionLogIsRead() {
        Situations unread = Situations.atTerm(4)
                .steady(5, 1)
                .serverIs(ServerState.CRASHED, Role.PRIMARY)
                .past(Situations.historyOf(false, false, 0, true, Long.MAX_VALUE));
        assertThat(unread.next()).isInstanceOf(Move.Stay.class);
    }

    @Test
    void refusesForeignDataDirectory() {
        Situations foreign = Situations.atTerm(0)
                .steady(5, 1)
                .server(Situations.serverOf(
                        ServerState.RUNNING, Role.PRIMARY, new SystemId("99"), MoveSituation.Upstream.NONE));
        assertThat(foreign.next()).isInstanceOf(Move.Refuse.class);
    }

    /// D2: a duplicate agent leaves its data directory alone, regardless of the commands for the node.
    @Test
    void duplicateAgentRefusesAllMoves() {
        MoveSituation.AgentHistory second = Situations.historyOf(true, false, 0, true, Long.MAX_VALUE, null, "copy");
        Situations copy = Situations.atTerm(0).withInstallation("own", 5, 1).past(second);

        assertThat(copy.serverIs(ServerState.NO_DATA, Role.STANDBY).next()).isInstanceOf(Move.Refuse.class);
        assertThat(copy.serverIs(ServerState.CRASHED, Role.PRIMARY).next()).isInstanceOf(Move.Refuse.class);
        assertThat(copy.serverIs(ServerState.RUNNING, Role.STANDBY).next()).isInstanceOf(Move.Refuse.class);
        assertThat(Situations.atTerm(0)
                        .withInstallation("copy", 5, 1)
                        .past(second)
                        .next())
                .isNotInstanceOf(Move.Refuse.class);
    }

    /// F8: a duplicate agent must still prevent a second writable server.
    @Test
    void duplicateAgentFencesWritableNonPrimary() {
        MoveSituation.AgentHistory second = Situations.historyOf(true, false, 0, true, Long.MAX_VALUE, null, "copy");
        Situations other = Situations.atTerm(0).withInstallation("own", 5, 1).past(second);
        Situations same = Situations.atTerm(0).withInstallation("own", 5, 2).past(second);

        assertThat(other.serverIs(ServerState.RUNNING, Role.PRIMARY).next()).isInstanceOf(Move.Fence.class);
        assertThat(same.serverIs(ServerState.RUNNING, Role.PRIMARY).next()).isInstanceOf(Move.Refuse.class);
    }

    /// D2, L1: the `installation` file was lost but `lease` was not. The services ignore this agent, so they would
    /// not wait for its lease to expire.
    @Test
    void duplicateAgentReleasesInheritedLease() {
        MoveSituation.AgentHistory second = Situations.historyOf(true, false, 0, true, Long.MAX_VALUE, null, "copy");
        Situations holds =
                Situations.atTerm(5).withInstallation("own", 5, 2).past(second).leased(5, 2_000);

        assertThat(holds.serverIs(ServerState.RUNNING, Role.PRIMARY).next()).isInstanceOf(Move.Fence.class);
    }

    /// F3: a standby that keeps streaming from this former primary would never promise a new term.
    @Test
    void duplicateAgentFencesFormerPrimaryDuringElection() {
        MoveSituation.AgentHistory second = Situations.historyOf(true, false, 0, true, Long.MAX_VALUE, null, "copy");
        Situations elected =
                Situations.atTerm(0).withInstallation("own", 5, 2).past(second).electedAgain(6);

        assertThat(elected.serverIs(ServerState.RUNNING, Role.STANDBY).next()).isInstanceOf(Move.Fence.class);
        assertThat(elected.serverIs(ServerState.STOPPED, Role.STANDBY).next()).isInstanceOf(Move.Refuse.class);
    }

    /// F7, F3: the state directory predates the node's promise, and the node has granted the old primary's lease
    /// again.
    @Test
    void nodeThatLostPromiseWaitsForGrantToExpire() {
        Situations chosen = Situations.atTerm(5).promoting(6, 2, 1).promoteMe(6);

        assertThat(chosen.granted().next()).isInstanceOf(Move.Stay.class);
        assertThat(chosen.next()).isInstanceOf(Move.Promote.class);
        assertThat(chosen.withState(NodeState.NEW.adopt(new Term(5), 0).promise(new Term(6)))
                        .granted()
                        .next())
                .isInstanceOf(Move.Promote.class);
    }

    @Test
    void takesNoActionOnHungStandby() {
        assertThat(Situations.atTerm(5)
                        .steady(5, 1)
                        .serverIs(ServerState.HUNG, Role.STANDBY)
                        .next())
                .isInstanceOf(Move.Stay.class);
    }

    @Test
    void operatorCanStopOrRestartHungStandby() {
        Situations hung = Situations.atTerm(5).steady(5, 1).serverIs(ServerState.HUNG, Role.STANDBY);
        Decision.Stop stop =
                new Decision.Stop(Situations.CLUSTER, hung.log().view().version(), new Term(5), Situations.ME);
        assertThat(hung.withDecision(stop).next()).isInstanceOf(Move.Stop.class);
        // the stop is complete only when no process is left, not when the flag has been stored
        NodeState resting = hung.standing().withStopped(true);
        assertThat(hung.withDecision(stop).withState(resting).next()).isInstanceOf(Move.Stop.class);
        assertThat(hung.withDecision(serve(hung, ServiceAction.RESTART)).next()).isInstanceOf(Move.Serve.class);
        assertThat(hung.withDecision(serve(hung, ServiceAction.RELOAD)).next()).isInstanceOf(Move.Stay.class);
    }

    @Test
    void standbyThatRejectsAgentStillReloadsAndFollows() {
        MoveSituation.Upstream first = new MoveSituation.Upstream(new NodeId(1), false, 60_000);
        Situations rejectingAgent = Situations.atTerm(5)
                .steady(5, 1)
                .server(Situations.serverOf(ServerState.RUNNING, Role.STANDBY, Situations.SYSTEM, first, false));
        assertThat(rejectingAgent.next()).isInstanceOf(Move.Stay.class);
        assertThat(rejectingAgent.steady(6, 3).next()).isEqualTo(new Move.Follow(new NodeId(3)));
        assertThat(rejectingAgent
                        .withDecision(serve(rejectingAgent, ServiceAction.RELOAD))
                        .next())
                .isInstanceOf(Move.Serve.class);
    }

    private static Decision.Serve serve(Situations of, ServiceAction action) {
        return new Decision.Serve(
                Situations.CLUSTER,
                of.log().view().version(),
                new Term(5),
                Situations.ME,
                new Decision.Service(action, new RequestId("r")));
    }

    @Test
    void fencedPrimaryRestartsAsCandidateWithoutUpstream() {
        NodeState fenced = NodeState.NEW.adopt(new Term(5), 1).fence(new Term(5));
        Situations down =
                Situations.atTerm(5).withState(fenced).steady(5, 2).serverIs(ServerState.CRASHED, Role.PRIMARY);
        assertThat(down.next()).isEqualTo(new Move.Start(new Move.NoUpstream()));
        assertThat(down.serverIs(ServerState.RUNNING, Role.STANDBY).next()).isInstanceOf(Move.Stay.class);
        assertThat(down.serverIs(ServerState.RUNNING, Role.STANDBY)
                        .freezing(5, 2, 6)
                        .next())
                .isInstanceOf(Move.Freeze.class);
    }

    @Test
    void fencedServerDelaysRestartDuringElection() {
        NodeState fenced = NodeState.NEW.adopt(new Term(5), 1).fence(new Term(5));
        Situations down = Situations.atTerm(5)
                .withState(fenced)
                .promoting(5, 2)
                .promoteMe(5)
                .steady(5, 2)
                .serverIs(ServerState.CRASHED, Role.PRIMARY)
                .fencedAgo(200);
        assertThat(down.next()).isInstanceOf(Move.Stay.class);
        assertThat(down.freezing(5, 2, 6).next()).isInstanceOf(Move.Stay.class);
        assertThat(down.promoting(6, 1).next()).isInstanceOf(Move.Stay.class);
        assertThat(down.promoting(6, 1).fencedAgo(1_000).next()).isEqualTo(new Move.Start(new Move.NoUpstream()));
        assertThat(down.steady(6, 1).next()).isEqualTo(new Move.Rejoin(new NodeId(1), true));
    }

    @Test
    void onlyElectableNodeRestartsImmediately() {
        NodeState fenced = NodeState.NEW.adopt(new Term(5), 1).fence(new Term(5));
        Situations alone = Situations.atTerm(5)
                .withState(fenced)
                .alone(5)
                .serverIs(ServerState.CRASHED, Role.PRIMARY)
                .fencedAgo(1);
        assertThat(alone.next()).isEqualTo(new Move.Start(new Move.NoUpstream()));
    }

    @Test
    void healthyPrimaryKeepsRunningDuringElection() {
        Situations healthy = Situations.atTerm(5)
                .withState(NodeState.NEW.adopt(new Term(5), 9))
                .leased(5, 2_000)
                .steady(5, 2)
                .serverIs(ServerState.RUNNING, Role.PRIMARY);
        assertThat(healthy.next()).isEqualTo(new Move.Adopt(new Term(5), 1));
        healthy = healthy.adopted();
        assertThat(healthy.next()).isInstanceOf(Move.Stay.class);
        assertThat(healthy.freezing(5, 2, 6).adopted().next()).isInstanceOf(Move.Stay.class);
    }

    @Test
    void writablePrimaryAdoptsNewTermWithoutRestart() {
        assertThat(Situations.atTerm(5)
                        .leased(5, 2_000)
                        .promoting(6, 2)
                        .promoteMe(6)
                        .serverIs(ServerState.RUNNING, Role.PRIMARY)
                        .next())
                .isInstanceOf(Move.Promote.class);
    }

    @Test
    void standbyAnswersEachFreezeOnce() {
        Situations open = Situations.atTerm(5).freezing(5, 1, 6);
        assertThat(open.next()).isInstanceOf(Move.Freeze.class);
        Situations answered = open.past(Situations.historyOf(true, false, 1, true, Long.MAX_VALUE));
        assertThat(answered.next()).isInstanceOf(Move.Stay.class);
    }

    /// F4, L2: this node cannot be a candidate, but its promise stops it from granting the old primary's lease.
    @Test
    void nodeWithoutServerPromisesAfterGrantExpires() {
        Situations open = Situations.atTerm(5).steady(5, 1).electedAgain(6);
        for (ServerState state : new ServerState[] {ServerState.NO_DATA, ServerState.CRASHED, ServerState.STARTING}) {
            Situations down = open.serverIs(state, Role.STANDBY);
            assertThat(down.next()).isInstanceOf(Move.Freeze.class);
            assertThat(down.granted().next()).isNotInstanceOf(Move.Freeze.class);
            assertThat(down.withState(down.standing().promise(new Term(6))).next())
                    .isNotInstanceOf(Move.Freeze.class);
        }
    }

    @Test
    void answersRepeatedFreezeOfSameTerm() {
        Situations answered = Situations.atTerm(5)
                .withState(NodeState.NEW.adopt(new Term(5), 1).promise(new Term(6)))
                .past(Situations.historyOf(true, false, 1, true, Long.MAX_VALUE))
                .freezing(5, 1, 6);
        Situations repeated =
                answered.withDecision(answered.log().orders().openElection().orElseThrow());
        assertThat(repeated.next())
                .isInstanceOfSatisfying(
                        Move.Freeze.class,
                        freeze -> assertThat(freeze.election().term()).isEqualTo(new Term(6)));
        assertThat(repeated.past(Situations.historyOf(true, false, 2, true, Long.MAX_VALUE))
                        .next())
                .isInstanceOf(Move.Stay.class);
        // a newer view that is still freezing, for example after the old primary released its lease
        assertThat(repeated.past(Situations.historyOf(true, false, 2, true, Long.MAX_VALUE))
                        .freezing(5, 1, 6)
                        .next())
                .isInstanceOf(Move.Freeze.class);
    }

    @Test
    void ignoresElectionBelowPromise() {
        NodeState promised = NodeState.NEW.adopt(new Term(5), 1).promise(new Term(8));
        assertThat(Situations.atTerm(5).withState(promised).freezing(5, 1, 6).next())
                .isInstanceOf(Move.Stay.class);
    }

    @Test
    void promotesSelectedStandby() {
        assertThat(Situations.atTerm(5)
                        .freezing(5, 1, 6)
                        .promoting(6, 2)
                        .promoteMe(6)
                        .next())
                .isInstanceOf(Move.Promote.class);
    }

    @Test
    void ignoresPromotionBelowPromise() {
        NodeState promised = NodeState.NEW.adopt(new Term(5), 1).promise(new Term(8));
        assertThat(Situations.atTerm(5)
                        .withState(promised)
                        .promoting(6, 2)
                        .promoteMe(6)
                        .next())
                .isInstanceOf(Move.Stay.class);
    }

    @Test
    void doesNotFollowCandidateBeforePromotion() {
        assertThat(Situations.atTerm(5).promoting(6, 1).next()).isInstanceOf(Move.Stay.class);
    }

    @Test
    void followsNewPrimaryWithoutCommand() {
        assertThat(Situations.atTerm(5).steady(6, 3).following(1, true, 0).next())
                .isEqualTo(new Move.Follow(new NodeId(3)));
    }

    @Test
    void attachedStandbyComparesHistoryAfterRegistration() {
        assertThat(Situations.atTerm(5).registered(6, 3).following(3, true, 0).next())
                .isEqualTo(new Move.Follow(new NodeId(3)));
        assertThat(Situations.atTerm(6).registered(6, 3).following(3, true, 0).next())
                .isInstanceOf(Move.Adopt.class);
        assertThat(Situations.atTerm(0).registered(1, 3).following(3, true, 0).next())
                .isInstanceOf(Move.Adopt.class);
    }

    @Test
    void attachedStandbyAdoptsTerm() {
        Situations attached = Situations.atTerm(5).steady(6, 3).following(3, true, 0);
        assertThat(attached.next()).isEqualTo(new Move.Adopt(new Term(6), 1));
        assertThat(attached.withState(NodeState.NEW.adopt(new Term(6), 1)).next())
                .isInstanceOf(Move.Stay.class);
    }

    @Test
    void rejoinsStandbyThatStaysDetached() {
        assertThat(Situations.atTerm(6).steady(6, 3).following(3, false, 1_000).next())
                .isInstanceOf(Move.Stay.class);
        assertThat(Situations.atTerm(6).steady(6, 3).following(3, false, 60_000).next())
                .isEqualTo(new Move.Rejoin(new NodeId(3), true));
    }

    @Test
    void repeatedPromoteCommandKeepsTail() {
        Decision.Tail tail = new Decision.Tail(new NodeId(1), "http://h1", 2_000, true);
        Situations promoting = Situations.atTerm(5).promoting(6, 2);
        long version = promoting.log().view().version();
        Situations commanded = promoting
                .withDecision(new Decision.Promote(Situations.CLUSTER, version, new Term(6), Situations.ME, tail))
                .promoteMe(6);
        assertThat(commanded.log().orders().pending(Decision.Promote.class).map(Decision.Promote::tail))
                .contains(tail);
    }

    @Test
    void rejoinCommandIsCompleteOnceNodeHasStreamed() {
        Situations commanded = Situations.atTerm(6).steady(6, 3).following(3, false, 100);
        commanded = commanded.withDecision(new Decision.Rejoin(
                Situations.CLUSTER, 1, new Term(6), Situations.ME, new Decision.Returning(new NodeId(3), true)));
        assertThat(commanded.next()).isEqualTo(new Move.Rejoin(new NodeId(3), true));
        assertThat(commanded.adopted().next()).isInstanceOf(Move.Stay.class);
    }

    @Test
    void neverStartsPartiallyRebuiltDirectory() {
        Situations half = Situations.atTerm(5)
                .serverIs(ServerState.STOPPED, Role.STANDBY)
                .past(Situations.historyOf(true, true, 0, true, Long.MAX_VALUE));
        assertThat(half.next()).isInstanceOf(Move.Stay.class);
        assertThat(half.steady(6, 1).next()).isInstanceOf(Move.Rejoin.class);
    }

    @Test
    void stoppedStandbyStaysStoppedUntilStarted() {
        Situations stopped = Situations.atTerm(5)
                .steady(5, 1)
                .withDecision(new Decision.Stop(Situations.CLUSTER, 1, new Term(5), Situations.ME));
        assertThat(stopped.next()).isEqualTo(new Move.Stop());
        Situations resting =
                stopped.withState(stopped.standing().withStopped(true)).serverIs(ServerState.STOPPED, Role.STANDBY);
        assertThat(resting.next()).isInstanceOf(Move.Stay.class);
        assertThat(resting.withDecision(new Decision.Start(Situations.CLUSTER, 1, new Term(5), Situations.ME))
                        .next())
                .isEqualTo(new Move.Resume());
    }

    @Test
    void clonesEmptyDirectoryOnlyOnRequest() {
        Situations empty = Situations.atTerm(0)
                .steady(5, 1)
                .server(Situations.serverOf(ServerState.NO_DATA, null, null, MoveSituation.Upstream.NONE));
        assertThat(empty.next()).isInstanceOf(Move.Stay.class);
        Decision clone = new Decision.Clone(Situations.CLUSTER, 1, new Term(5), Situations.ME, new NodeId(1));
        assertThat(empty.withDecision(clone).next()).isEqualTo(new Move.Clone(new NodeId(1), CloneOptions.NONE, null));
    }

    /// An old command must not refill a directory that an operator has emptied for a manual restore.
    @Test
    void runsCloneCommandOnlyOnce() {
        RequestId first = new RequestId("r1");
        RequestId second = new RequestId("r2");
        Situations emptiedAgain = Situations.atTerm(0)
                .steady(5, 1)
                .server(Situations.serverOf(ServerState.NO_DATA, null, null, MoveSituation.Upstream.NONE))
                .past(Situations.historyOf(true, false, 0, true, Long.MAX_VALUE, first, null));

        assertThat(emptiedAgain.withDecision(toClone(first)).next()).isInstanceOf(Move.Stay.class);
        assertThat(emptiedAgain.withDecision(toClone(second)).next())
                .isEqualTo(new Move.Clone(new NodeId(1), CloneOptions.NONE, second));
    }

    private static Decision toClone(RequestId request) {
        return new Decision.Clone(Situations.CLUSTER, 1, new Term(5), Situations.ME, new NodeId(1), null, request);
    }

    /// `rejoin_by_clone` protects existing data, and there is none here.
    @Test
    void restartsInterruptedCloneAutomatically() {
        Situations interrupted = Situations.atTerm(0)
                .steady(5, 1)
                .server(Situations.serverOf(ServerState.NO_DATA, null, null, MoveSituation.Upstream.NONE))
                .past(Situations.historyOf(true, true, 0, false, Long.MAX_VALUE));
        assertThat(interrupted.next()).isEqualTo(new Move.Rejoin(new NodeId(1), true));
    }

    @Test
    void startsUnregisteredServerAsConfigured() {
        assertThat(Situations.atTerm(0)
                        .serverIs(ServerState.STOPPED, Role.PRIMARY)
                        .next())
                .isEqualTo(new Move.Start(new Move.AsConfigured()));
    }

    @Test
    void leavesWritableServerRunningBeforeRegistration() {
        assertThat(Situations.atTerm(0)
                        .serverIs(ServerState.RUNNING, Role.PRIMARY)
                        .next())
                .isInstanceOf(Move.Stay.class);
    }
}
