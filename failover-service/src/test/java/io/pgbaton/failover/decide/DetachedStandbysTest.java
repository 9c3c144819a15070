package io.pgbaton.failover.decide;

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

    private void detachStandbysAndLosePrimary() {
        for (int standby = 2; standby <= 3; standby++) {
            world.get(standby).ignoresCommands = true;
            world.get(standby).upstream = null;
        }
        world.run(Duration.ofSeconds(20));
        world.get(1).silent = true;
        world.get(1).peersCut = true;
        world.get(2).ignoresCommands = false;
        world.get(3).ignoresCommands = false;
        world.run(Duration.ofSeconds(30));
    }

    @Test
    void refusesFailoverAndAdvisesCommandThatWorks() {
        detachStandbysAndLosePrimary();

        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().details())
                .contains(
                        "no standby was electable when n1 was lost; down, detached or priority 0: n2, n3",
                        "pgbaton cluster accept-loss orders --unreachable-stopped");
        world.submit(new Request.AcceptLoss(null, true));
        assertThat(world.runUntil(() -> world.isSteady(2) || world.isSteady(3), Duration.ofSeconds(10)))
                .isTrue();
    }

    @Test
    void refusesPromoteAndAdvisesAcceptLoss() {
        detachStandbysAndLosePrimary();

        world.submit(new Request.PromoteStandby(new NodeId(2)));
        world.run(Duration.ofSeconds(1));

        assertThat(world.events.getLast().outcome().details())
                .contains(
                        "`pgbaton cluster accept-loss --cluster orders --to-node-id 2 --unreachable-stopped` to promote it anyway");
        world.submit(new Request.AcceptLoss(new NodeId(2), true));
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(10)))
                .isTrue();
    }

    /// Simulates a server that was started outside pgbaton and has the most WAL.
    private void startManually(int node) {
        world.get(node).state = ServerState.RUNNING;
        world.get(node).lsn += 0x1000;
    }

    @Test
    void doesNotPromoteStandbyStoppedByOperator() {
        world.submit(new Request.ServeNode(new NodeId(2), ServiceAction.STOP));
        world.run(Duration.ofSeconds(5));
        detachStandbysAndLosePrimary();
        startManually(2);

        world.submit(new Request.AcceptLoss(null, true));

        assertThat(world.runUntil(() -> world.isSteady(2) || world.isSteady(3), Duration.ofSeconds(10)))
                .isTrue();
        assertThat(world.isSteady(3)).isTrue();
    }

    @Test
    void promotesNoNodeWhenOperatorStoppedAllStandbys() {
        for (int standby = 2; standby <= 3; standby++) {
            world.submit(new Request.ServeNode(new NodeId(standby), ServiceAction.STOP));
            world.run(Duration.ofSeconds(5));
        }
        detachStandbysAndLosePrimary();
        startManually(2);

        world.submit(new Request.AcceptLoss(null, true));

        assertThat(world.runUntil(() -> world.isSteady(2) || world.isSteady(3), Duration.ofSeconds(20)))
                .isFalse();
    }
}
