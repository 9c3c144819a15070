package io.pgbaton.failover.decide.phase;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// All standbys were detached before the primary was lost, so none has the commits that it acknowledged afterward.
class DetachedStandbysTest {

    private final World world = World.ofNodes(3);

    private void losePrimaryAfterBothHadLeft() {
        for (int standby = 2; standby <= 3; standby++) {
            world.get(standby).stubborn = true;
            world.get(standby).upstream = null;
        }
        world.run(Duration.ofSeconds(20));
        world.get(1).silent = true;
        world.get(1).apart = true;
        world.get(2).stubborn = false;
        world.get(3).stubborn = false;
        world.run(Duration.ofSeconds(30));
    }

    @Test
    void refusesFailoverAndAdvisesCommandThatWorks() {
        losePrimaryAfterBothHadLeft();

        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().details())
                .contains(
                        "no standby was electable when n1 was lost; down, detached or priority 0: n2, n3",
                        "pgbaton cluster accept-loss --cluster orders");
        world.ask(new Request.AcceptLoss(null, true));
        assertThat(world.runUntil(() -> world.isSteady(2) || world.isSteady(3), Duration.ofSeconds(10)))
                .isTrue();
    }

    @Test
    void refusesPromoteAndAdvisesAcceptLoss() {
        losePrimaryAfterBothHadLeft();

        world.ask(new Request.PromoteStandby(new NodeId(2)));
        world.run(Duration.ofSeconds(1));

        assertThat(world.events.getLast().outcome().details())
                .contains(
                        "`pgbaton cluster accept-loss --cluster orders --to-node-id 2 --unreachable-stopped` to promote it anyway");
        world.ask(new Request.AcceptLoss(new NodeId(2), true));
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(10)))
                .isTrue();
    }

    /// Simulates a server that was started outside pgbaton and has the most WAL.
    private void startBehindTheOperatorsBack(int node) {
        world.get(node).state = ServerState.RUNNING;
        world.get(node).lsn += 0x1000;
    }

    @Test
    void doesNotPromoteStandbyStoppedByOperator() {
        world.ask(new Request.ServeNode(new NodeId(2), ServiceAction.STOP));
        world.run(Duration.ofSeconds(5));
        losePrimaryAfterBothHadLeft();
        startBehindTheOperatorsBack(2);

        world.ask(new Request.AcceptLoss(null, true));

        assertThat(world.runUntil(() -> world.isSteady(2) || world.isSteady(3), Duration.ofSeconds(10)))
                .isTrue();
        assertThat(world.isSteady(3)).isTrue();
    }

    @Test
    void promotesNoNodeWhenOperatorStoppedAllStandbys() {
        for (int standby = 2; standby <= 3; standby++) {
            world.ask(new Request.ServeNode(new NodeId(standby), ServiceAction.STOP));
            world.run(Duration.ofSeconds(5));
        }
        losePrimaryAfterBothHadLeft();
        startBehindTheOperatorsBack(2);

        world.ask(new Request.AcceptLoss(null, true));

        assertThat(world.runUntil(() -> world.isSteady(2) || world.isSteady(3), Duration.ofSeconds(20)))
                .isFalse();
    }
}
