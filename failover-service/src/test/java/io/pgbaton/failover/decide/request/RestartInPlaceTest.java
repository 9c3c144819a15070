package io.pgbaton.failover.decide.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Restarting the primary n1 of a cluster of three nodes.
class RestartInPlaceTest {

    private static final Request.Wish RESTART = new Request.ServeNode(new NodeId(1), ServiceAction.RESTART);
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);
    private static final Duration PROMOTION_TIMEOUT = World.RULES.timeouts().promotion();

    private final World world = World.ofNodes(3);

    /// The primary stops and releases its lease, but its server does not start.
    private RequestId restartAndStayDown() {
        world.get(1).ignoresCommands = true;
        RequestId request = world.submit(RESTART);
        world.run(Duration.ofSeconds(1));
        world.get(1).crash();
        world.run(SETTLE_TIME);
        return request;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void primaryKeepsItsRoleInNewTerm(int nodes) {
        World cluster = World.ofNodes(nodes);

        RequestId request = cluster.submit(RESTART);
        cluster.run(SETTLE_TIME);

        assertThat(cluster.isSteady(1)).isTrue();
        assertThat(cluster.view().term()).isEqualTo(new Term(2));
        assertThat(cluster.view().policy().failedOver()).isEmpty();
        assertThat(cluster.resultOf(request).outcome().details()).startsWith("n1: primary restarted");
    }

    @Test
    void standbyTakesOverAfterPromotionTimeout() {
        RequestId request = restartAndStayDown();
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);

        world.run(PROMOTION_TIMEOUT);

        assertThat(world.isSteady(2)).isTrue();
        assertThat(world.resultOf(request).outcome().successful()).isFalse();
        assertThat(world.resultOf(request).outcome().details()).contains("n1 did not start after its restart");
    }

    @Test
    void laggingStandbyDoesNotTakeOver() {
        world.get(1).lsn += World.RULES.maximumLag() + 1;
        RequestId request = restartAndStayDown();

        world.run(PROMOTION_TIMEOUT.multipliedBy(2));

        assertThat(world.phase()).isInstanceOf(Phase.Halted.class);
        assertThat(world.resultOf(request).outcome().successful()).isFalse();
        assertThat(world.last(EventKind.FAILOVER_HALTED).outcome().details())
                .contains(Reason.LAG_ABOVE_LIMIT.meaning());
    }

    @Test
    void noStandbyTakesOverWhilePaused() {
        world.submit(new Request.Pause("maintenance", null));
        restartAndStayDown();

        world.run(PROMOTION_TIMEOUT);
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().details())
                .contains("n1 did not start after its restart");

        world.submit(new Request.Resume());
        assertThat(world.runUntil(() -> world.isSteady(2), SETTLE_TIME)).isTrue();
    }
}
