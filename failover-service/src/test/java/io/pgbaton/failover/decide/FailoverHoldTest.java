package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Conditions that block automatic failover: a pause and a recent failover.
class FailoverHoldTest {

    private static final Duration SOON = Duration.ofSeconds(1);
    private static final FailoverRules.Options TEN_MINUTE_INTERVAL =
            new FailoverRules.Options(Duration.ofMinutes(10), false);

    private World world = World.ofNodes(3);

    private void crash(int node) {
        world.get(node).crash();
        world.run(SOON);
    }

    private void failOverOnce(FailoverRules.Options options) {
        world = World.ofNodes(3, options);
        crash(1);
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
        world.run(Duration.ofSeconds(10));
        world.events.clear();
    }

    @Test
    void pauseBlocksFailoverAndIsReportedOnce() {
        var id = world.submit(new Request.Pause("new switches", null));
        world.run(SOON);
        assertThat(world.last(EventKind.FAILOVER_PAUSED).subject().request()).isEqualTo(id);
        crash(1);
        world.run(Duration.ofMinutes(5));
        assertThat(world.phase()).isInstanceOf(Phase.Steady.class);
        assertThat(world.count(EventKind.FAILOVER_REFUSED)).isEqualTo(1);
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().data())
                .containsEntry("reason", Reason.PAUSED.name())
                .containsKey("advice");

        world.submit(new Request.Resume());
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
    }

    @Test
    void reportsEveryRecoveryOfPrimaryDuringPause() {
        world.submit(new Request.Pause("new switches", null));
        world.run(SOON);
        for (int times = 1; times <= 2; times++) {
            // the standbys keep extending its lease
            world.get(1).kafkaCut = true;
            world.run(Duration.ofSeconds(20));
            assertThat(world.count(EventKind.FAILOVER_REFUSED)).isEqualTo(times);

            world.get(1).kafkaCut = false;
            world.run(Duration.ofSeconds(20));
            assertThat(world.isSteady(1)).isTrue();
            assertThat(world.count(EventKind.FAILOVER_ABORTED)).isEqualTo(times);
        }
    }

    @Test
    void pauseSurvivesServiceRestartAndExpires() {
        world.submit(new Request.Pause("maintenance", world.now().plusSeconds(120)));
        world.run(SOON);
        world.restartService();
        world.run(SOON);
        crash(1);
        world.run(Duration.ofSeconds(60));
        assertThat(world.phase()).isInstanceOf(Phase.Steady.class);
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(70)))
                .isTrue();
        assertThat(world.count(EventKind.FAILOVER_RESUMED)).isEqualTo(1);
        assertThat(world.view().policy().paused()).isEmpty();
    }

    @Test
    void allowsSwitchoverWhilePaused() {
        world.submit(new Request.Pause("maintenance", null));
        world.submit(new Request.Switchover(new NodeId(3)));
        assertThat(world.runUntil(() -> world.isSteady(3), SOON)).isTrue();
        assertThat(world.view().policy().paused()).isPresent();
    }

    @Test
    void allowsAcceptLossWhilePausedOncePrimaryIsDown() {
        world.submit(new Request.Pause("maintenance", null));
        world.submit(new Request.AcceptLoss(new NodeId(3)));
        world.run(SOON);
        assertThat(world.count(EventKind.REQUEST_REFUSED)).isEqualTo(1);
        crash(1);
        world.submit(new Request.AcceptLoss(new NodeId(3)));
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(3)))
                .isTrue();
    }

    @Test
    void secondFailoverRequiresAcknowledgment() {
        failOverOnce(TEN_MINUTE_INTERVAL);
        crash(2);
        world.run(Duration.ofMinutes(2));
        assertThat(world.phase()).isInstanceOf(Phase.Steady.class);
        assertThat(world.count(EventKind.FAILOVER_REFUSED)).isEqualTo(1);
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().data())
                .containsEntry("reason", Reason.FAILED_OVER_LATELY.name());

        world.restartService();
        world.submit(new Request.Acknowledge());
        assertThat(world.runUntil(() -> !world.view().isPrimary(new NodeId(2)), Duration.ofSeconds(5)))
                .isTrue();
        assertThat(world.count(EventKind.FAILOVER_ACKNOWLEDGED)).isEqualTo(1);
    }

    @Test
    void needsNoAcknowledgmentAfterInterval() {
        failOverOnce(TEN_MINUTE_INTERVAL);
        world.run(Duration.ofMinutes(10));
        crash(2);
        assertThat(world.runUntil(() -> !world.view().isPrimary(new NodeId(2)), SOON))
                .isTrue();
    }

    @Test
    void failsOverAgainWhenFailoverWhenPrimaryGoneIsSet() {
        failOverOnce(new FailoverRules.Options(Duration.ofMinutes(10), true));
        world.get(2).silent = true;
        assertThat(world.runUntil(() -> !world.view().isPrimary(new NodeId(2)), Duration.ofSeconds(6)))
                .isTrue();
    }

    @Test
    void skipsStandbyRejectedByValidationCommand() {
        world.get(2).validationError = "not in this rack";
        world.get(2).lsn += 100;
        crash(1);
        assertThat(world.runUntil(() -> world.isSteady(3), SOON)).isTrue();
    }

    @Test
    void reportsAndRetriesWhenValidationRejectsAll() {
        world.get(2).validationError = "not now";
        world.get(3).validationError = "not now";
        crash(1);
        world.get(1).silent = true;
        world.run(Duration.ofSeconds(20));
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        // The first event expects the primary's agent to restart its server.
        assertThat(world.count(EventKind.FAILOVER_REFUSED)).isEqualTo(2);
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().data())
                .containsEntry("reason", Reason.VALIDATION_REFUSED.name())
                .containsEntry("automatic", "false");

        world.get(3).validationError = null;
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(3)))
                .isTrue();
    }

    @Test
    void operatorMayOverrideValidationCommand() {
        world.get(2).validationError = "not now";
        world.get(3).validationError = "not now";
        world.submit(new Request.Switchover(new NodeId(3)));
        assertThat(world.runUntil(() -> world.isSteady(3), SOON)).isTrue();
    }

    @Test
    void refusesInvalidPolicyRequests() {
        world.submit(new Request.Resume());
        world.submit(new Request.Acknowledge());
        world.submit(new Request.Pause("too late", world.now().minusSeconds(1)));
        world.submit(new Request.AcceptLoss(new NodeId(9)));
        world.run(SOON);
        assertThat(world.count(EventKind.REQUEST_REFUSED)).isEqualTo(4);
    }

    @Test
    void reportsNextBlockerAfterPauseEnds() {
        failOverOnce(TEN_MINUTE_INTERVAL);
        world.submit(new Request.Pause("new switches", null));
        world.run(SOON);
        crash(2);
        world.run(Duration.ofSeconds(5));
        world.submit(new Request.Resume());
        world.run(Duration.ofSeconds(5));
        assertThat(world.phase()).isInstanceOf(Phase.Steady.class);
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().data())
                .containsEntry("reason", Reason.FAILED_OVER_LATELY.name());
    }

    @Test
    void primaryResumesDuringPause() {
        world.submit(new Request.Pause("maintenance", null));
        world.run(SOON);
        crash(1);
        world.get(1).startAsStandby();

        assertThat(world.runUntil(() -> world.isSteady(1) && world.get(1).isPrimary(), Duration.ofSeconds(5)))
                .isTrue();
        assertThat(world.view().policy().paused()).isPresent();
    }

    @Test
    void failedResumptionDuringPausePromotesNoStandby() {
        world.submit(new Request.Pause("maintenance", null));
        world.run(SOON);
        crash(1);
        world.get(1).promotes = false;
        world.get(1).startAsStandby();

        assertThat(world.runUntil(() -> !world.view().isPrimary(new NodeId(1)), Duration.ofMinutes(3)))
                .isFalse();
    }

    @Test
    void flappingLimitPrefersRestartInPlace() {
        failOverOnce(FailoverRules.Options.DEFAULT);
        crash(2);
        world.get(2).startAsStandby();

        assertThat(world.runUntil(() -> world.isSteady(2) && world.get(2).isPrimary(), Duration.ofSeconds(5)))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void flappingLimitYieldsIfPrimaryDoesNotReturn(boolean agentStops) {
        failOverOnce(FailoverRules.Options.DEFAULT);
        crash(2);
        world.get(2).silent = agentStops;

        assertThat(world.runUntil(() -> world.isSteady(1), Duration.ofSeconds(agentStops ? 5 : 15)))
                .isTrue();
    }
}
