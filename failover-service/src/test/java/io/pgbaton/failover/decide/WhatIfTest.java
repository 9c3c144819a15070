package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.WhatIf;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WhatIfTest {

    private static final Duration SETTLE_TIME = Duration.ofSeconds(3);

    private final World world = World.ofNodes(3);

    @Test
    void predictionMatchesActualFailover() {
        world.get(3).lsn += 60;
        world.get(1).lsn += 100;
        world.run(SETTLE_TIME);
        ClusterView before = world.view();

        WhatIf prediction = world.whatIf(1);

        assertThat(prediction.outcome())
                .isEqualTo(new WhatIf.Outcome(
                        true, new NodeId(3), Reason.FURTHEST_LSN, 40L, "n3 would take over from n1"));
        assertThat(prediction.blockers()).isEmpty();
        assertThat(prediction.candidates())
                .extracting(Explanation.Weighed::name, Explanation.Weighed::why)
                .contains(tuple("n2", "is behind by 60 bytes"));
        assertThat(world.view()).as("the view is unchanged").isEqualTo(before);

        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(20)))
                .isTrue();
    }

    @Test
    void reportsPauseAsBlocker() {
        world.submit(new Request.Pause("maintenance", null));
        world.run(SETTLE_TIME);

        WhatIf prediction = world.whatIf(1);

        assertThat(prediction.outcome().failsOver()).isFalse();
        assertThat(prediction.outcome().primary()).isNull();
        assertThat(prediction.outcome().reason()).isEqualTo(Reason.PAUSED);
        assertThat(prediction.blockers())
                .singleElement()
                .asString()
                .contains("paused by alice", "pgbaton service unpause");
        assertThat(prediction.candidates())
                .as("the candidate that would be chosen")
                .anyMatch(Explanation.Weighed::chosen);
    }

    @Test
    void reportsExcessiveLagAsBlocker() {
        world.get(1).lsn += World.RULES.maximumLag() + 1;
        world.run(SETTLE_TIME);

        WhatIf prediction = world.whatIf(1);

        assertThat(prediction.outcome().reason()).isEqualTo(Reason.LAG_ABOVE_LIMIT);
        assertThat(prediction.blockers()).containsExactly(Reason.LAG_ABOVE_LIMIT.meaning());
    }

    @Test
    void reportsManualFailoverAsBlocker() {
        world.get(2).election(100, "default", false);
        world.get(3).election(100, "default", false);
        world.run(SETTLE_TIME);

        assertThat(world.whatIf(1).outcome().reason()).isEqualTo(Reason.FAILOVER_MANUAL);
    }

    @Test
    void silentStandbyCannotTakeOver() {
        world.get(2).silent = true;
        world.get(3).silent = true;
        world.run(Duration.ofSeconds(5));

        WhatIf prediction = world.whatIf(1);

        assertThat(prediction.outcome().failsOver()).isFalse();
        assertThat(prediction.outcome().reason()).isEqualTo(Reason.NO_CANDIDATE);
    }

    @Test
    void reportsRecentFailoverAsBlocker() {
        World fresh = World.ofNodes(3, new FailoverRules.Options(Duration.ofMinutes(10), false));
        fresh.get(1).crash();
        fresh.read(fresh.get(1).beat());
        assertThat(fresh.runUntil(() -> fresh.isSteady(2), Duration.ofSeconds(20)))
                .isTrue();
        fresh.run(Duration.ofSeconds(20));

        assertThat(fresh.whatIf(2).outcome().reason()).isEqualTo(Reason.FAILED_OVER_LATELY);
        assertThat(fresh.whatIf(2).blockers()).singleElement().asString().contains("pgbaton cluster acknowledge");
    }

    @Test
    void standbyFailureKeepsPrimaryAndReducesCandidates() {
        WhatIf prediction = world.whatIf(3);

        assertThat(prediction.outcome().failsOver()).isFalse();
        assertThat(prediction.outcome().primary()).isEqualTo(new NodeId(1));
        assertThat(prediction.outcome().summary())
                .isEqualTo("n1 would stay primary without n3; 1 of 2 electable standbys would remain");
        assertThat(prediction.blockers()).isEmpty();
    }

    @Test
    void reportsThatNoCandidateRemainsAfterLastStandby() {
        World two = World.ofNodes(2);

        assertThat(two.whatIf(2).blockers())
                .singleElement()
                .asString()
                .startsWith("no remaining standby could take over from n1");
    }

    @Test
    void predictsNothingDuringPromotion() {
        world.get(2).promotes = false;
        world.get(1).crash();
        world.read(world.get(1).beat());
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, SETTLE_TIME))
                .isTrue();

        assertThat(world.whatIf(2).blockers()).containsExactly("a promotion is in progress");
    }

    @Test
    void standbyOnPreviousTimelineWouldTakeOver() {
        world.get(1).crash();
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, Duration.ofSeconds(10)))
                .isTrue();
        world.get(3).ignoresCommands = true;
        assertThat(world.runUntil(() -> world.isSteady(2), SETTLE_TIME)).isTrue();
        assertThat(world.whatIf(2).outcome().primary()).isEqualTo(new NodeId(3));
    }
}
