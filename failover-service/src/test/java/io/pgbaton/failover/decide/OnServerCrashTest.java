package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Rule F5a with `on-server-crash = restart`: restarting the old primary is preferred to losing WAL.
class OnServerCrashTest {

    private static final Duration SOON = Duration.ofSeconds(2);

    private final World world = World.ofNodes(3, World.RULES.options().with(FailoverRules.OnServerCrash.RESTART));

    /// The primary crashes with WAL that no standby has, and the chosen standby cannot fetch it.
    private void crashAndMissTheTail() {
        world.get(1).lsn += 500;
        world.get(2).promotes = false;
        world.get(1).crash();
        world.read(world.get(1).beat());
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, SOON))
                .isTrue();
        Decision.Tail tail = world.logged(Decision.Promote.class).getLast().tail();
        assertThat(Objects.requireNonNull(tail).required()).isTrue();
        world.get(2).fenced = world.view().term();
    }

    private void startAsStandby(ScriptedAgent agent) {
        agent.state = ServerState.RUNNING;
        agent.role = Role.STANDBY;
    }

    @Test
    void waitsForOldPrimaryWhenWalTailWasMissed() {
        crashAndMissTheTail();
        world.run(Duration.ofSeconds(5));
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);

        startAsStandby(world.get(1));
        assertThat(world.runUntil(() -> world.isSteady(1), Duration.ofSeconds(3)))
                .isTrue();
        assertThat(world.view().term().value()).isEqualTo(3);
        assertThat(world.logged(Decision.ViewChanged.class))
                .extracting(Decision.ViewChanged::reason)
                .contains(Reason.OLD_PRIMARY_AGAIN);
    }

    @Test
    void promotesStandbyWhenOldPrimaryDoesNotReturn() {
        crashAndMissTheTail();
        world.run(Duration.ofSeconds(5));
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);

        world.get(2).promotes = true;
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(30)))
                .isTrue();
    }

    @Test
    void doesNotWaitForOldPrimaryWhoseHostIsLost() {
        crashAndMissTheTail();
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(10)))
                .isTrue();
    }

    @Test
    void promotesCaughtUpStandbyWithoutWaiting() {
        world.get(1).crash();
        world.read(world.get(1).beat());
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
        assertThat(world.view().primary()).contains(new NodeId(2));
    }

    /// Rules O2, F5a: another instance continues from the stored phase before it has a heartbeat from the old
    /// primary.
    @Test
    void instanceThatTakesOverElectionOffersWalTail() {
        world.get(2).kafkaCut = true;
        world.get(3).kafkaCut = true;
        world.get(1).lsn += 500;
        world.get(1).crash();
        world.read(world.get(1).beat());
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Freezing open && open.released(), SOON))
                .isTrue();

        world.get(1).silent = true;
        world.restartService();
        world.get(2).kafkaCut = false;
        world.get(3).kafkaCut = false;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, Duration.ofSeconds(10)))
                .isTrue();

        assertThat(Objects.requireNonNull(
                                world.logged(Decision.Promote.class).getLast().tail())
                        .from())
                .isEqualTo(new NodeId(1));
    }
}
