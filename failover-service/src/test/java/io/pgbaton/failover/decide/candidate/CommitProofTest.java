package io.pgbaton.failover.decide.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.assessment.CommitProof;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.membership.SynchronousSetTest;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CommitProofTest {

    private static final Duration LONG = Duration.ofSeconds(20);

    @Test
    void oneOfTwoStandbysSufficesWhenCommitsWaitedForBoth() {
        World world = commitsWaitFor(2);
        world.get(3).silent = true;
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
    }

    @Test
    void choosesNoCandidateWhileAcknowledgingStandbyMayBeMissing() {
        World world = commitsWaitFor(1);
        world.get(3).silent = true;
        world.get(1).crash();
        world.run(LONG);
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().data())
                .containsEntry("reason", Reason.SYNCHRONOUS_QUORUM_MISSING.name());
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().details()).contains("no response from: n3");

        world.get(3).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
    }

    @Test
    void doesNotChooseAsynchronousStandbyDespiteHigherLsn() {
        World world = commitsWaitFor(1);
        world.agent(4).upstream = new NodeId(1);
        assertThat(world.runUntil(() -> world.view().members().size() == 4, LONG))
                .isTrue();
        world.run(Duration.ofSeconds(2));
        world.get(4).lsn += 500;
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
    }

    @Test
    void copiesFromMostAdvancedStandbyWhenItIsIneligible() {
        World world = commitsWaitFor(1);
        world.get(2).election(100, "default", false);
        world.run(Duration.ofSeconds(2));
        world.get(2).lsn += 500;

        world.get(1).silent = true;

        assertThat(world.runUntil(() -> world.isSteady(3), LONG)).isTrue();
        assertThat(world.logged(Decision.Promote.class).getLast().tail())
                .extracting(Decision.Tail::from, Decision.Tail::required)
                .containsExactly(new NodeId(2), true);
    }

    @Test
    void requiresProofForEveryPossiblyActiveSet() {
        List<ClusterPolicy.Synchronous> sets = List.of(any(1, 2, 3), any(1, 2));

        assertThat(new CommitProof(sets, Set.of(new NodeId(2))).missing()).containsExactly(new NodeId(3));
        assertThat(new CommitProof(sets, Set.of(new NodeId(2), new NodeId(3))).isMissing())
                .isFalse();
        assertThat(new CommitProof(List.of(), Set.of()).isMissing()).isFalse();
    }

    @Test
    void standbyThatHasLostWalProvesNothing() {
        World world = commitsWaitFor(1);

        world.get(3).lsn--;
        world.get(1).silent = true;

        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Halted, Duration.ofSeconds(60)))
                .isTrue();
        assertThat(world.last(EventKind.FAILOVER_HALTED).outcome().details()).contains("confirmed in its name: n3");
        long version = world.view().version();
        world.run(LONG);
        assertThat(world.view().version()).isEqualTo(version);
    }

    @Test
    void candidateThatNeverWroteCountsAsStandby() {
        World world = commitsWaitFor(1);
        world.get(2).promotes = false;

        world.get(1).silent = true;

        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(60)))
                .isTrue();
        assertThat(world.view().policy().commitsWaitFor()).contains(any(1, 2));
    }

    @Test
    void oldPrimaryHasAllCommits() {
        World world = commitsWaitFor(1);
        world.get(3).silent = true;
        world.get(1).crash();
        world.run(Duration.ofSeconds(5));
        world.get(1).startAsStandby();
        assertThat(world.runUntil(() -> world.isSteady(1), LONG)).isTrue();
    }

    @Test
    void haltNamesMissingNodesAndEndsWhenOneReturns() {
        World world = halted();
        assertThat(world.last(EventKind.FAILOVER_HALTED).outcome().data().get("advice"))
                .contains("n3")
                .contains("n1")
                .contains("accept-loss")
                .contains("docs/troubleshooting/cluster-halted.md");
        world.run(LONG);
        assertThat(world.phase()).isInstanceOf(Phase.Halted.class);

        world.get(3).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
    }

    @Test
    void haltedClusterResumesWithOldPrimary() {
        World world = halted();
        world.get(1).startAsStandby();
        assertThat(world.runUntil(() -> world.isSteady(1), LONG)).isTrue();
    }

    @Test
    void operatorMayAcceptLoss() {
        World world = halted();
        world.submit(new Request.AcceptLoss(null));
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
    }

    @Test
    void protectsEarlierCommitsUntilNewPrimaryHasReplicatedThem() {
        World world = commitsWaitFor(1);
        world.get(2).lsn += 100;
        world.get(2).promotes = false;
        world.get(1).crash();
        assertThat(world.runUntil(
                        () -> world.phase() instanceof Phase.Promoting
                                && world.view().isPrimary(new NodeId(2)),
                        LONG))
                .isTrue();
        world.get(2).state = ServerState.STOPPED;
        world.get(2).silent = true;
        world.run(Duration.ofSeconds(60));
        assertThat(world.view().isPrimary(new NodeId(3))).isFalse();
    }

    @Test
    void protectsCommitsWhileSamePrimaryIsPromotedAgain() {
        World world = commitsWaitFor(1);
        world.get(3).silent = true;
        world.get(1).promotes = false;
        world.get(1).crash();
        world.run(Duration.ofSeconds(5));
        world.get(1).startAsStandby();
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, LONG))
                .isTrue();
        world.run(Duration.ofSeconds(1));
        world.get(1).silent = true;
        world.run(Duration.ofSeconds(60));
        assertThat(world.view().isPrimary(new NodeId(2))).isFalse();
        world.get(3).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
    }

    @Test
    void protectsCommitsWhileNewPrimaryHasNoSynchronousStandby() {
        World world = deposed();
        world.get(3).upstream = new NodeId(2);
        assertThat(world.runUntil(() -> isElectable(world, 3), LONG)).isTrue();
        world.get(2).crash();
        world.run(LONG);
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().data())
                .containsEntry("reason", Reason.SYNCHRONOUS_QUORUM_MISSING.name());
        world.get(2).lsn++;
        world.get(2).startAsStandby();
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
    }

    @Test
    void nextSynchronousSetProtectsCommitsOnceActive() {
        World world = deposed();
        world.get(3).upstream = new NodeId(2);
        assertThat(world.runUntil(() -> world.view().policy().commitsWaitFor().equals(Optional.of(any(1, 3))), LONG))
                .isTrue();
        world.run(Duration.ofSeconds(1));
        world.get(2).crash();
        assertThat(world.runUntil(() -> world.isSteady(3), LONG)).isTrue();
    }

    /// Node 2 was the only synchronous standby and is now a primary without one. Node 3 is back but not streaming
    /// yet.
    private static World deposed() {
        World world = commitsWaitFor(1);
        world.get(3).silent = true;
        world.run(LONG);
        assertThat(world.view().policy().commitsWaitFor()).contains(any(1, 2));
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
        assertThat(world.view().policy().commitsWaitFor()).contains(any(0));
        world.get(1).silent = true;
        world.get(3).silent = false;
        return world;
    }

    private static boolean isElectable(World world, int node) {
        return world.view()
                .member(new NodeId(node))
                .filter(ClusterView.Member::electable)
                .isPresent();
    }

    private static World halted() {
        World world = commitsWaitFor(1);
        world.get(3).silent = true;
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Halted, Duration.ofSeconds(60)))
                .isTrue();
        return world;
    }

    /// Returns a cluster whose commits wait for `required` of nodes 2 and 3.
    private static World commitsWaitFor(int required) {
        World world = SynchronousSetTest.world(3, SynchronousRules.Mode.ON, required);
        assertThat(world.view().policy().commitsWaitFor()).contains(any(required, 2, 3));
        // a write that waits for its confirmation
        world.get(1).lsn++;
        return world;
    }

    private static ClusterPolicy.Synchronous any(int required, Integer... standbys) {
        return new ClusterPolicy.Synchronous(
                required, Arrays.stream(standbys).map(NodeId::new).toList());
    }
}
