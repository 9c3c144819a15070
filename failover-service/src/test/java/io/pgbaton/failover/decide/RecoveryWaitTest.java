package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.decide.membership.SynchronousSetTest;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Elections wait for nodes that read or replay their WAL with progress (rule F4b).
class RecoveryWaitTest {

    private static final Duration LONG = Duration.ofMinutes(2);

    private World world = World.ofNodes(3);

    @ParameterizedTest
    @EnumSource(names = {"STARTING", "RUNNING"})
    void waitsForStandbyThatMayBeAhead(ServerState state) {
        world.get(3).lsn += 100;
        world.get(3).recover(Duration.ZERO);
        world.get(3).state = state;
        world.get(1).silent = true;
        assertWaitsFor(3);
    }

    @Test
    void waitsForReplayOfRestartedStandbyWithEarlierAgent() {
        world = SynchronousSetTest.world(3, SynchronousRules.Mode.STRICT, 1);
        world.get(3).earlierRelease = true;
        world.run(Duration.ofSeconds(15));
        world.get(1).silent = true;
        world.get(2).lsn += 50;
        world.get(3).hasStreamed = false;
        for (int step = 0; step < 10; step++) {
            world.run(Duration.ofSeconds(10));
            assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
            world.get(3).lsn += 10;
        }
        assertThat(world.events.toString()).contains("have read their WAL: n3").doesNotContain("accept-loss");
        assertThat(world.runUntil(() -> world.isSteady(3), LONG)).isTrue();
    }

    @Test
    void whatIfPredictsTheWait() {
        world.get(3).recover(Duration.ZERO);
        world.run(Duration.ofSeconds(1));
        assertThat(world.whatIf(1).outcome().reason()).isEqualTo(Reason.IN_CRASH_RECOVERY);
    }

    @Test
    void stopsWaitingWhenRecoveryStalls() {
        world.get(3).recover(Duration.ZERO);
        world.get(1).silent = true;
        world.run(LONG);
        world.get(3).recover(World.RULES.timeouts().promotion());
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
    }

    @Test
    void doesNotWaitForStartupIfOldPrimaryServesItsWal() {
        world.get(3).recover(Duration.ZERO);
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
    }

    @Test
    void administratorEndsWaitByNamingNode() {
        world.get(3).recover(Duration.ZERO);
        world.get(1).silent = true;
        world.run(LONG);
        Request.AcceptLoss wish = new Request.AcceptLoss(new NodeId(2));
        assertThat(world.check(wish).toString()).contains("n3 is still recovering");
        world.submit(wish);
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
    }

    @Test
    void doesNotHaltWhileOldPrimaryRecovers() {
        world.get(1).lsn += 5000;
        world.run(Duration.ofSeconds(1));
        world.get(1).crash();
        world.get(1).recover(Duration.ZERO);
        assertWaitsFor(1);
    }

    @Test
    void haltEndsWhenSynchronousStandbyStartsToRecover() {
        world = SynchronousSetTest.world(3, SynchronousRules.Mode.STRICT, 1);
        world.get(1).silent = true;
        world.get(3).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Halted, LONG))
                .isTrue();
        world.events.clear();
        world.get(3).lsn += 100;
        world.get(3).silent = false;
        world.get(3).recover(Duration.ZERO);
        assertWaitsFor(3);
    }

    @Test
    void restartInPlaceOutlastsPromotionTimeout() {
        world.submit(new Request.ServeNode(new NodeId(1), ServiceAction.RESTART));
        world.decide();
        world.get(1).recover(Duration.ZERO);
        assertWaitsFor(1);
        assertThat(world.count(EventKind.FAILOVER_ABORTED))
                .as("resolves the incident")
                .isEqualTo(1);
    }

    private void assertWaitsFor(int node) {
        world.run(LONG);
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        assertThat(world.events.stream()
                        .map(event -> event.outcome().details())
                        .toList()
                        .toString())
                .containsOnlyOnce("have read their WAL: n" + node)
                .doesNotContain("accept-loss");
        world.get(node).finishRecovery();
        assertThat(world.runUntil(() -> world.isSteady(node), LONG)).isTrue();
    }
}
