package io.pgbaton.failover.decide.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.FailoverRules;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ShutdownSwitchoverTest {

    private static final Duration SOON = Duration.ofSeconds(3);

    private final World world = World.ofNodes(3, new FailoverRules.Options(Duration.ofMinutes(10), false));

    @Test
    void rollingRebootNeedsNoFailover() {
        world.get(1).stopping = true;
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
        world.get(1).stopping = false;
        world.run(SOON);
        world.get(2).stopping = true;

        assertThat(world.runUntil(() -> world.isSteady(1), SOON)).isTrue();
        assertThat(world.count(EventKind.STANDBY_SWITCHOVER)).isEqualTo(2);
        assertThat(world.count(EventKind.FAILOVER_STARTED)).isZero();
        assertThat(world.view().policy().failedOver()).isEmpty();
    }

    @Test
    void honorsValidationCommand() {
        world.get(2).validationError = "not in this rack";
        world.get(1).stopping = true;

        assertThat(world.runUntil(() -> world.isSteady(3), SOON)).isTrue();
    }

    @Test
    void continuesWithoutPausedPooler() {
        world.get(1).pooler = true;
        world.get(1).poolerStuck = true;
        world.get(1).stopping = true;

        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
    }

    @Test
    void keepsPrimaryDuringPause() {
        world.submit(new Request.Pause("maintenance", null));
        world.get(1).stopping = true;

        assertThat(world.runUntil(() -> !world.isSteady(1), SOON)).isFalse();
    }

    @Test
    void keepsPrimaryWhenAllNodesStop() {
        world.agents.values().forEach(agent -> agent.stopping = true);

        assertThat(world.runUntil(() -> !world.isSteady(1), SOON)).isFalse();
    }
}
