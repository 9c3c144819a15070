package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailoverTest {

    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration LATER = Duration.ofSeconds(60);

    private final World world = World.ofNodes(3);

    private void crashPrimary() {
        world.get(1).crash();
        world.read(world.get(1).beat());
    }

    @Test
    void promotesImmediatelyAfterLeaseRelease() {
        crashPrimary();
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofMillis(200)))
                .isTrue();
        assertThat(world.view().term().value()).isEqualTo(2);
        assertThat(world.count(EventKind.FAILOVER_STARTED)).isEqualTo(1);
        assertThat(world.last(EventKind.FAILOVER_PROMOTE).outcome().data())
                .containsKeys("detected_ms", "frozen_ms", "decided_ms", "promoted_ms", "candidates", "lsn_gap_bytes");
    }

    @Test
    void offersOldPrimaryWalTailToCandidate() {
        crashPrimary();
        world.run(SOON);
        Decision.Tail tail = world.logged(Decision.Promote.class).getLast().tail();
        assertThat(tail).isEqualTo(new Decision.Tail(new NodeId(1), "http://127.0.0.1:8001", 2000, false));
    }

    @Test
    void standbysFollowAndOldPrimaryRejoins() {
        crashPrimary();
        world.run(SOON);
        assertThat(world.get(3).upstream).isEqualTo(new NodeId(2));
        assertThat(world.get(1).upstream).isEqualTo(new NodeId(2));
        assertThat(world.logged(Decision.Rejoin.class))
                .extracting(Decision.Rejoin::node)
                .containsExactly(new NodeId(1));
    }

    @Test
    void crashWithoutReleaseDoesNotEndLease() {
        world.get(1).state = ServerState.CRASHED;
        int promotions = world.logged(Decision.Promote.class).size();
        world.run(Duration.ofSeconds(20));
        // the election opens early (rule F1) and goes no further while the lease may be held (rule F6)
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        assertThat(world.view().primary()).contains(new NodeId(1));
        assertThat(world.logged(Decision.Promote.class)).hasSize(promotions);
        assertThat(world.count(EventKind.FAILOVER_STARTED)).isZero();

        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
        assertThat(world.count(EventKind.FAILOVER_STARTED)).isEqualTo(1);
    }

    @Test
    void silenceEndsLeaseOnlyAfterTimeoutAndBarrier() {
        world.get(1).silent = true;
        world.markersPass = false;
        world.run(Duration.ofSeconds(10));
        // the election is open and the standbys have promised, but the lease is not proven to have expired
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        assertThat(world.view().primary()).contains(new NodeId(1));
        assertThat(world.count(EventKind.FAILOVER_STARTED)).isZero();

        world.markersPass = true;
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(3)))
                .isTrue();
        assertThat(world.last(EventKind.FAILOVER_STARTED).outcome().data())
                .containsEntry("reason", Reason.PRIMARY_SILENT.name());
    }

    @Test
    void reportsStartAfterBriefWaitForOtherPromises() {
        world.get(1).silent = true;
        world.get(3).ignoresCommands = true;
        Term next = world.view().term().next();

        assertThat(world.runUntil(() -> world.get(2).promised.equals(next), LATER))
                .isTrue();
        world.run(Duration.ofMillis(100));
        assertThat(world.count(EventKind.FAILOVER_STARTED)).isZero();

        world.run(Duration.ofMillis(200));
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        assertThat(world.count(EventKind.FAILOVER_STARTED)).isEqualTo(1);
    }

    @Test
    void opensNoEarlyElectionWhenAllNodesAreSilent() {
        world.agents.values().forEach(agent -> agent.silent = true);
        world.markersPass = false;
        world.run(Duration.ofSeconds(10));

        assertThat(world.phase()).isInstanceOf(Phase.Steady.class);
    }

    @Test
    void ignoresSilenceShorterThanLease() {
        world.read(world.get(1).beat());
        world.get(1).silent = true;
        world.run(Duration.ofMillis(2300));
        world.get(1).silent = false;
        world.run(Duration.ofSeconds(5));
        assertThat(world.view().term().value()).isEqualTo(1);
        assertThat(world.events).isEmpty();
    }

    @Test
    void restartedServiceCountsLeaseFromCatchingUp() {
        world.get(1).silent = true;
        world.run(Duration.ofMillis(2900));
        world.restartService();
        world.run(Duration.ofMillis(2900));
        assertThat(world.phase()).isInstanceOf(Phase.Steady.class);
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
    }

    @Test
    void doesNotFailOverWhileStandbysReachPrimary() {
        world.get(2).reachesPrimary = true;
        world.get(3).reachesPrimary = true;
        world.get(1).silent = true;
        world.run(LATER);
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        assertThat(world.count(EventKind.PRIMARY_AGENT_UNREACHABLE)).isEqualTo(1);
        assertThat(world.count(EventKind.FAILOVER_STARTED)).isZero();

        world.get(1).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(1), SOON)).isTrue();
        assertThat(world.count(EventKind.FAILOVER_ABORTED)).isEqualTo(1);
        assertThat(world.view().term().value()).isEqualTo(2);
        assertThat(world.get(2).upstream).isEqualTo(new NodeId(1));
    }

    @Test
    void continuesElectionWhenStandbysLosePrimary() {
        world.get(2).reachesPrimary = true;
        world.get(3).reachesPrimary = true;
        world.get(1).silent = true;
        world.run(Duration.ofSeconds(10));
        world.get(2).reachesPrimary = false;
        world.get(3).reachesPrimary = false;
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(3)))
                .isTrue();
    }

    @Test
    void acceptsSinglePromiseAfterElectionTimeout() {
        world.get(2).silent = true;
        crashPrimary();
        world.run(Duration.ofMillis(400));
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        assertThat(world.runUntil(() -> world.isSteady(3), SOON)).isTrue();
    }

    @Test
    void reportsMissingPromisesAndPromotesFirstStandbyToReturn() {
        world.get(2).silent = true;
        world.get(3).silent = true;
        crashPrimary();
        world.run(LATER);
        // The first event expects the primary's agent to restart its server.
        assertThat(world.count(EventKind.FAILOVER_REFUSED)).isEqualTo(2);
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().details())
                .startsWith("No failover: ")
                .contains("waiting for an operator", "n2, n3", "systemctl start pgbaton-agent");

        world.get(3).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(5)))
                .isTrue();
    }

    @Test
    void promotesFencedOldPrimaryWhenNoStandbyIsLeft() {
        world.get(2).silent = true;
        world.get(3).silent = true;
        crashPrimary();
        world.run(SOON);
        world.get(1).startAsStandby();
        assertThat(world.runUntil(() -> world.isSteady(1), Duration.ofSeconds(5)))
                .isTrue();
        assertThat(world.view().term().value()).isGreaterThan(1);
        assertThat(world.logged(Decision.ViewChanged.class))
                .extracting(Decision.ViewChanged::reason)
                .contains(Reason.OLD_PRIMARY_AGAIN);
    }

    @Test
    void promotesSingleNodeAgainAfterCrash() {
        World alone = World.ofNodes(1);
        alone.get(1).crash();
        alone.run(SOON);
        alone.get(1).startAsStandby();
        assertThat(alone.runUntil(() -> alone.isSteady(1), Duration.ofSeconds(5)))
                .isTrue();
    }

    @Test
    void haltsOnExcessiveLagUntilOperatorAcceptsLoss() {
        world.get(1).lsn += 5000;
        world.run(SOON);
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Halted, Duration.ofSeconds(10)))
                .isTrue();
        assertThat(world.count(EventKind.FAILOVER_HALTED)).isEqualTo(1);
        world.run(LATER);
        assertThat(world.phase()).isInstanceOf(Phase.Halted.class);

        world.submit(new Request.AcceptLoss(new NodeId(3)));
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(10)))
                .isTrue();
    }

    /// A node that missed the election may release its term only when it reads the next freeze.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void haltedClusterResumesWhenOldPrimaryReturns(boolean released) {
        world.get(1).lsn += 5000;
        world.run(SOON);
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Halted, Duration.ofSeconds(10)))
                .isTrue();
        world.run(LATER);
        world.get(1).crash();
        if (!released) {
            world.get(1).term = Term.NONE;
            world.get(1).fenced = Term.NONE;
        }
        world.get(1).startAsStandby();
        world.get(1).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(1), Duration.ofSeconds(10)))
                .isTrue();
    }

    @Test
    void haltedClusterKeepsPrimaryThatWasOnlyUnreachable() {
        world.get(1).lsn += 5000;
        world.run(SOON);
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Halted, Duration.ofSeconds(10)))
                .isTrue();
        world.get(1).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(1), Duration.ofSeconds(10)))
                .isTrue();
    }

    @Test
    void doesNotPromoteManualFailoverNodesAutomatically() {
        world.get(2).election(100, "default", false);
        world.get(3).election(100, "default", false);
        world.run(SOON);
        world.get(1).silent = true;
        world.run(Duration.ofSeconds(10));
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().data())
                .containsEntry("reason", Reason.FAILOVER_MANUAL.name());
    }

    @Test
    void replacesFailedCandidateOnlyAfterItsLeaseExpires() {
        world.get(2).ignoresCommands = true;
        world.get(2).lsn += 100;
        world.read(FreezeAnswer.promised(
                world.cluster,
                new NodeId(2),
                new Term(2),
                new FreezeAnswer.Position(new Timeline(2), new Lsn(world.get(2).lsn), new Lsn(world.get(2).lsn))));
        crashPrimary();
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, SOON))
                .isTrue();
        assertThat(world.view().primary()).contains(new NodeId(2));
        world.get(2).silent = true;
        world.run(Duration.ofSeconds(2));
        assertThat(world.logged(Decision.Promote.class).getLast().node()).isEqualTo(new NodeId(2));
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(10)))
                .isTrue();
        assertThat(world.count(EventKind.PROMOTE_ERROR)).isEqualTo(1);
        assertThat(world.view().term().value()).isGreaterThan(2);
    }

    @Test
    void ignoresPromiseForOlderTerm() {
        world.get(2).silent = true;
        world.get(3).silent = true;
        world.read(FreezeAnswer.promised(
                world.cluster,
                new NodeId(2),
                new Term(1),
                new FreezeAnswer.Position(new Timeline(9), new Lsn(1L << 40), new Lsn(1L << 40))));
        crashPrimary();
        world.run(Duration.ofSeconds(5));
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
    }

    @Test
    void completesElectionAfterServiceRestart() {
        world.get(2).silent = true;
        world.get(3).silent = true;
        crashPrimary();
        world.run(SOON);
        world.restartService();
        world.get(2).silent = false;
        world.get(3).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(10)))
                .isTrue();
    }

    @Test
    void completesPromotionAfterServiceRestart() {
        world.get(2).ignoresCommands = true;
        world.get(3).silent = true;
        world.read(FreezeAnswer.promised(
                world.cluster,
                new NodeId(2),
                new Term(2),
                new FreezeAnswer.Position(new Timeline(2), new Lsn(world.get(2).lsn), new Lsn(world.get(2).lsn))));
        crashPrimary();
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, SOON))
                .isTrue();
        world.restartService();
        world.get(2).ignoresCommands = false;
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(10)))
                .isTrue();
        assertThat(world.view().term().value()).isEqualTo(2);
    }

    @Test
    void switchoverMovesPrimaryAndCompletesRequest() {
        var id = world.submit(new Request.Switchover(new NodeId(3)));
        assertThat(world.runUntil(() -> world.isSteady(3), SOON)).isTrue();
        assertThat(world.last(EventKind.STANDBY_SWITCHOVER).subject().request()).isEqualTo(id);
        assertThat(world.count(EventKind.FAILOVER_STARTED)).isZero();
        assertThat(world.get(1).upstream).isEqualTo(new NodeId(3));
    }

    @Test
    void primaryThatDoesNotStopInTimeStaysPrimary() {
        world.get(1).ignoresCommands = true;
        var id = world.submit(new Request.Switchover(null));
        assertThat(world.runUntil(() -> world.count(EventKind.REQUEST_FAILED) == 1, Duration.ofSeconds(70)))
                .isTrue();
        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.last(EventKind.REQUEST_FAILED).subject().request()).isEqualTo(id);
    }

    @Test
    void refusesInfeasibleRequests() {
        world.submit(new Request.Switchover(new NodeId(1)));
        world.submit(new Request.Switchover(new NodeId(9)));
        world.submit(new Request.RegisterPrimary(new NodeId(2)));
        world.submit(new Request.CloneStandby(new NodeId(2)));
        world.submit(new Request.RejoinNode(new NodeId(1)));
        world.submit(new Request.Switchover(null), world.now().minusSeconds(120));
        world.run(SOON);
        assertThat(world.count(EventKind.REQUEST_REFUSED)).isEqualTo(6);
        assertThat(world.count(EventKind.REQUEST_ACCEPTED)).isZero();
    }

    @Test
    void clonesEmptyNodeAndAddsItToCluster() {
        ScriptedAgent empty = world.agent(4);
        empty.state = ServerState.NO_DATA;
        world.run(SOON);
        world.submit(new Request.CloneStandby(new NodeId(4)));
        world.run(Duration.ofSeconds(3));
        assertThat(world.view().member(new NodeId(4)).orElseThrow().electable()).isTrue();
    }

    @Test
    void clonesEmptyNodeFromItsUpstreamStandby() {
        ScriptedAgent empty = world.agent(4);
        empty.state = ServerState.NO_DATA;
        CloneOptions options = new CloneOptions(true, true, null);
        world.run(SOON);
        world.submit(new Request.CloneStandby(new NodeId(4), new NodeId(2), options));
        world.run(Duration.ofSeconds(3));
        Decision.Clone command = world.logged(Decision.Clone.class).getLast();
        assertThat(command.upstream()).isEqualTo(new NodeId(2));
        assertThat(command.options()).isEqualTo(options);
        // a standby becomes an upstream only after it has been stable for a while
        world.run(Duration.ofSeconds(40));
        assertThat(world.view().member(new NodeId(4)).orElseThrow().upstream()).isEqualTo(new NodeId(2));
    }

    @Test
    void refusesCloneFromSelfOrUnknownNode() {
        world.agent(4).state = ServerState.NO_DATA;
        world.run(SOON);
        world.submit(new Request.CloneStandby(new NodeId(4), new NodeId(4), null));
        assertThat(refusal()).contains("node 4 is not another server of this cluster");
        world.submit(new Request.CloneStandby(new NodeId(4), new NodeId(9), null));
        assertThat(refusal()).contains("node 9 is not another server of this cluster");
        assertThat(world.logged(Decision.Clone.class)).isEmpty();
    }

    @Test
    void reinitializesStandbyThatOperatorStopped() {
        world.submit(new Request.ServeNode(new NodeId(2), ServiceAction.STOP));
        world.run(SOON);
        world.submit(reinit(2));
        world.run(SOON);
        assertThat(CloneOptions.replacesData(
                        world.logged(Decision.Clone.class).getLast().options()))
                .isTrue();
        assertThat(world.logged(Decision.ViewChanged.class))
                .anyMatch(changed -> changed.toString().contains("requested to clone and start"));
    }

    @Test
    void refusesReinitOfPrimaryOrWithoutPrimary() {
        world.submit(reinit(1));
        assertThat(refusal()).contains("is the primary");
        world.submit(new Request.Pause("test", null));
        world.run(SOON);
        world.agent(1).silent = true;
        world.run(Duration.ofSeconds(10));
        world.submit(reinit(2));
        world.run(Duration.ofSeconds(20));
        assertThat(world.count(EventKind.REQUEST_REFUSED)).isEqualTo(2);
        assertThat(world.logged(Decision.Clone.class)).isEmpty();
    }

    private static Request.Wish reinit(int node) {
        return new Request.CloneStandby(new NodeId(node), null, CloneOptions.NONE.replacing(true));
    }

    /// The refusal must not advise emptying a data directory that is being filled.
    @Test
    void refusesCloneOfNodeThatIsBeingRebuilt() {
        world.agent(4).state = ServerState.REBUILDING;
        world.run(SOON);
        world.submit(new Request.CloneStandby(new NodeId(4), null, null));
        assertThat(refusal()).contains("is being rebuilt; wait until it finishes");
        assertThat(world.logged(Decision.Clone.class)).isEmpty();
    }

    private String refusal() {
        world.run(SOON);
        return world.last(EventKind.REQUEST_REFUSED).outcome().details();
    }
}
