package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.decide.request.Feasibility;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// A node whose agent reports that it cannot promote its server, in a cluster of three nodes whose primary is n1.
class PromotionBlockerTest {

    private static final String BLOCKER = "permission denied for function pg_promote";

    private final World world = World.ofNodes(3);

    private void block(int node) {
        world.get(node).readiness = new Readiness(null, 0, 0, new Readiness.Spare(8, 8, 1L << 40), null, null, BLOCKER);
        world.get(node).validationError = BLOCKER;
        world.run(Duration.ofSeconds(1));
    }

    @Test
    void whatIfSkipsBlockedStandbysAndNamesTheCause() {
        block(2);
        assertThat(world.whatIf(1).outcome().primary()).isEqualTo(new NodeId(3));

        block(3);
        assertThat(world.whatIf(1).outcome().failsOver()).isFalse();
        assertThat(world.whatIf(1).blockers())
                .contains("n2 cannot be promoted: " + BLOCKER, "n3 cannot be promoted: " + BLOCKER);
    }

    @Test
    void refusesEvenForcedSwitchoverToBlockedStandby() {
        block(2);

        assertThat(world.check(new Request.Switchover(new NodeId(2), true, null)))
                .isEqualTo(new Feasibility.NotYet(Reason.SWITCHOVER_REFUSED, "n2 cannot be promoted: " + BLOCKER));
    }

    @Test
    void switchoverWithoutTargetSkipsBlockedStandby() {
        block(2);

        world.submit(new Request.Switchover(null));

        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(10)))
                .isTrue();
    }

    @Test
    void refusesToRestartBlockedPrimary() {
        block(1);

        assertThat(world.check(new Request.ServeNode(new NodeId(1), ServiceAction.RESTART)))
                .isEqualTo(new Feasibility.Refused(
                        Reason.REQUEST_REFUSED, "n1 could not be promoted after a restart: " + BLOCKER));
    }
}
