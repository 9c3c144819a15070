package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.Place;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.membership.SynchronousSetTest;
import io.pgbaton.failover.decide.request.Feasibility;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A request that names a node promotes that node or no other standby (rules F12, P6).
class RequestedNodeTest {

    private static final NodeId THIRD = new NodeId(3);
    private static final Duration LONG = Duration.ofSeconds(80);

    private World world = World.ofNodes(3);

    enum Exclusion {
        PRIORITY_ZERO,
        CASCADING,
        EVACUATED,
        STANDBY_SITE
    }

    @ParameterizedTest
    @EnumSource
    void acceptLossPromotesNamedExcludedNode(Exclusion exclusion) {
        haltWithCompleteCopyOnThird(exclusion);
        assertPromotes(new Request.AcceptLoss(THIRD, true), 3);
    }

    @ParameterizedTest
    @EnumSource
    void acceptLossRanksExcludedNodeWithVoters(Exclusion exclusion) {
        haltWithCompleteCopyOnThird(exclusion);
        assertPromotes(new Request.AcceptLoss(null), 3);
    }

    @ParameterizedTest
    @EnumSource
    void promotePromotesNamedExcludedNode(Exclusion exclusion) {
        haltWithCompleteCopyOnThird(exclusion);
        assertPromotes(new Request.PromoteStandby(THIRD), 3);
    }

    @ParameterizedTest
    @EnumSource
    void onlySurvivorNeedsConfirmationThatPrimaryIsStopped(Exclusion exclusion) {
        exclude(exclusion);
        world.get(2).silent = true;
        losePrimaryAheadOf();
        assertThat(world.check(new Request.AcceptLoss(THIRD)))
                .isInstanceOf(Feasibility.Refused.class)
                .asString()
                .contains("--unreachable-stopped");
        assertThat(world.check(new Request.PromoteStandby(THIRD))).isInstanceOf(Feasibility.Refused.class);
        assertPromotes(new Request.AcceptLoss(THIRD, true), 3);
    }

    @Test
    void acceptLossRanksFailedCandidateWithVoters() {
        haltWithCompleteCopyOnThird(Exclusion.STANDBY_SITE);
        world.get(3).promotes = false;
        submitAndRestartService(new Request.AcceptLoss(THIRD));
        world.get(3).promotes = true;
        assertPromotes(new Request.AcceptLoss(null), 3);
    }

    @Test
    void voterWinsTieWithExcludedNodeOfHigherPriority() {
        exclude(Exclusion.STANDBY_SITE);
        losePrimaryAheadOf(2, 3);
        assertPromotes(new Request.AcceptLoss(null), 2);
    }

    @Test
    void primaryWithPriorityZeroResumesAfterCrash() {
        haltWithCompleteCopyOnThird(Exclusion.PRIORITY_ZERO);
        assertPromotes(new Request.AcceptLoss(THIRD), 3);
        world.get(3).crash();
        world.get(3).startAsStandby();
        world.run(LONG);
        assertThat(world.get(3).isPrimary()).isTrue();
    }

    @Test
    void onlyAcceptLossDiscardsWalOfAnotherStandby() {
        world.get(2).lsn += 100;
        losePrimaryAheadOf(2, 3);
        assertThat(world.check(new Request.PromoteStandby(THIRD)))
                .isInstanceOf(Feasibility.Refused.class)
                .asString()
                .contains("n2 has 100 bytes more WAL than n3");
        assertThat(world.check(new Request.AcceptLoss(THIRD)).toString())
                .contains("warning: n2 has 100 bytes more WAL");
        assertPromotes(new Request.AcceptLoss(THIRD), 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedEmergencyPromotionPromotesNoOtherNode(boolean responds) {
        losePrimaryAheadOf(2, 3);
        world.get(3).promotes = false;
        world.get(3).ignoresCommands = !responds;
        RequestId request = submitAndRestartService(new Request.AcceptLoss(THIRD));
        assertThat(world.resultOf(request).knownKind()).contains(EventKind.REQUEST_FAILED);
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().data()).containsValue("REQUESTED_NODE_FAILED");
        assertSecondWasNeverChosen();

        world.get(3).promotes = true;
        world.get(3).ignoresCommands = false;
        assertPromotes(new Request.AcceptLoss(THIRD), 3);
    }

    @ParameterizedTest
    @CsvSource({"OFF, false", "OFF, true", "STRICT, false", "STRICT, true"})
    void failedSwitchoverResumesOldPrimary(SynchronousRules.Mode mode, boolean responds) {
        world = SynchronousSetTest.world(3, mode, 1);
        world.get(2).election(200, "default", true);
        world.run(Duration.ofSeconds(2));
        world.get(3).promotes = false;
        world.get(3).ignoresCommands = !responds;
        RequestId request = submitAndRestartService(new Request.Switchover(THIRD));
        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.resultOf(request).outcome().successful()).isFalse();
        assertSecondWasNeverChosen();
    }

    @Test
    void oldPrimaryResumesAfterFailedEmergencyPromotion() {
        world = SynchronousSetTest.world(3, SynchronousRules.Mode.STRICT, 1);
        world.get(2).silent = true;
        losePrimaryAheadOf(2, 3);
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Halted, LONG))
                .isTrue();
        world.get(3).promotes = false;
        submitAndRestartService(new Request.AcceptLoss(THIRD));
        world.get(1).silent = false;
        world.get(2).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(1), LONG)).isTrue();
    }

    @Test
    void switchoverTargetBehindAnotherStandbyMustCopyTheTail() {
        world.get(1).lsn += 100;
        world.get(2).lsn += 100;
        assertPromotes(new Request.Switchover(THIRD), 3);
        assertThat(world.logged(Decision.Promote.class).getLast().tail())
                .extracting(Decision.Tail::required)
                .isEqualTo(true);
    }

    @Test
    void switchoverFailsAndFailoverFollowsIfBothNodesAreLost() {
        RequestId request = losePrimaryInFailingSwitchover();
        assertThat(world.resultOf(request).outcome().details()).contains("an automatic failover starts");
        assertThat(world.isSteady(2)).isTrue();
        assertThat(world.count(EventKind.FAILOVER_PROMOTE)).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void excludedNodeSuppliesItsWal(Exclusion exclusion) {
        exclude(exclusion);
        losePrimaryAheadOf(2);
        assertThat(world.isSteady(2)).isTrue();
        assertThat(world.logged(Decision.Promote.class).getLast().tail())
                .extracting(Decision.Tail::from, Decision.Tail::required)
                .containsExactly(THIRD, true);
    }

    @Test
    void failedSwitchoverKeepsLagLimit() {
        world.get(1).lsn += 5000;
        losePrimaryInFailingSwitchover();
        world.get(3).promotes = true;
        world.run(LONG);
        assertThat(world.agents.values()).noneMatch(ScriptedAgent::isPrimary);
        assertThat(world.last(EventKind.FAILOVER_HALTED).outcome().data()).containsValue("LAG_ABOVE_LIMIT");
    }

    @Test
    void switchoverInHaltedClusterMustBeForced() {
        losePrimaryAheadOf(2, 3);
        assertThat(world.check(new Request.Switchover(null))).isInstanceOf(Feasibility.Refused.class);
        assertThat(world.check(new Request.Switchover(THIRD)))
                .isInstanceOf(Feasibility.Refused.class)
                .asString()
                .contains("accept-loss --cluster orders --to-node-id 3");
        assertPromotes(new Request.Switchover(THIRD, true, null), 3);
    }

    @Test
    void dryRunReportsUnreachableNode() {
        world.get(3).silent = true;
        losePrimaryAheadOf(2);
        assertThat(world.check(new Request.AcceptLoss(THIRD)).toString()).contains("no recent heartbeat");
    }

    private RequestId losePrimaryInFailingSwitchover() {
        world.get(3).promotes = false;
        RequestId request = world.submit(new Request.Switchover(THIRD));
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, LONG))
                .isTrue();
        world.get(1).silent = true;
        world.run(LONG);
        return request;
    }

    private RequestId submitAndRestartService(Request.Wish wish) {
        RequestId request = world.submit(wish);
        world.run(Duration.ofSeconds(1));
        world.restartService();
        world.run(LONG);
        return request;
    }

    private void assertSecondWasNeverChosen() {
        assertThat(world.logged(Decision.Promote.class))
                .map(Decision.Promote::node)
                .doesNotContain(new NodeId(2));
    }

    private void assertPromotes(Request.Wish wish, int node) {
        assertThat(world.check(wish)).isInstanceOf(Feasibility.Possible.class);
        world.submit(wish);
        assertThat(world.runUntil(() -> world.isSteady(node), LONG))
                .as("%s", world.events)
                .isTrue();
    }

    /// The third node's agent is too old to supply its WAL, which the second would otherwise copy.
    private void haltWithCompleteCopyOnThird(Exclusion exclusion) {
        exclude(exclusion);
        world.get(3).earlierRelease = true;
        losePrimaryAheadOf(2);
        assertThat(world.phase()).isInstanceOf(Phase.Halted.class);
    }

    private void losePrimaryAheadOf(int... standbys) {
        for (int standby : standbys) {
            world.get(standby).lsn -= 5000;
        }
        world.run(Duration.ofSeconds(1));
        world.get(1).silent = true;
        world.run(Duration.ofSeconds(15));
    }

    private void exclude(Exclusion exclusion) {
        world.get(3).election(exclusion == Exclusion.PRIORITY_ZERO ? 0 : 200, "west", true);
        world.run(Duration.ofSeconds(2));
        switch (exclusion) {
            case PRIORITY_ZERO -> {}
            case CASCADING -> world.submit(new Request.FollowUpstream(THIRD, new NodeId(2)));
            case EVACUATED -> start(new OperationAction.Evacuate(new Place("west", null)));
            case STANDBY_SITE -> start(new OperationAction.DefineSite(List.of("west")));
        }
        world.run(Duration.ofSeconds(10));
        assertThat(world.view().member(THIRD).orElseThrow().electable()).isFalse();
    }

    private void start(OperationAction action) {
        world.submit(new Request.StartOperation(
                new Operation(new RequestId("op"), "alice", world.now(), action, 1, 1, null), List.of(world.cluster)));
    }
}
