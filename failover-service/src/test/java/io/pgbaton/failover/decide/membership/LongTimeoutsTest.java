package io.pgbaton.failover.decide.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Standbys notice a lost primary immediately, but the service waits for the lease or `hang_timeout` to expire. The
/// standbys stay electable during that time, however long it is (rule M2).
class LongTimeoutsTest {

    private static World withLease(int seconds) {
        World world = World.ofNodes(3, World.RULES.options(), Duration.ofSeconds(seconds));
        world.run(Duration.ofSeconds(10));
        return world;
    }

    private static void loseHostOfPrimary(World world) {
        world.get(1).silent = true;
        detachStandbys(world);
    }

    private static void detachStandbys(World world) {
        for (ScriptedAgent standby : List.of(world.get(2), world.get(3))) {
            standby.upstream = null;
            standby.ignoresCommands = true;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 10, 12, 20, 30, 120, 300})
    void failsOverWhenLeaseExpires(int seconds) {
        World world = withLease(seconds);
        int written = world.log.size();

        loseHostOfPrimary(world);
        world.run(Duration.ofSeconds(seconds - 1));

        assertThat(world.log.subList(written, world.log.size())).noneMatch(Decision.ViewChanged.class::isInstance);
        world.agents.values().forEach(agent -> agent.ignoresCommands = false);
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(6)))
                .isTrue();
    }

    @Test
    void failsOverHungPrimaryWhenItsAgentReleasesLease() {
        World world = withLease(3);
        world.get(1).hang();
        detachStandbys(world);

        world.run(Duration.ofMinutes(10));

        assertThat(world.view().members()).allMatch(ClusterView.Member::electable);
        world.agents.values().forEach(agent -> agent.ignoresCommands = false);
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(6)))
                .isTrue();
    }

    @Test
    void stalledServiceDoesNotAssumePrimaryIsHealthy() {
        World world = withLease(30);
        loseHostOfPrimary(world);
        world.run(Duration.ofSeconds(8));

        world.stallService(Duration.ofSeconds(2));
        world.run(Duration.ofSeconds(10));

        assertThat(world.view().members()).allMatch(ClusterView.Member::electable);
    }

    @Test
    void longLeaseDoesNotDelayExclusionOfDetachedStandby() {
        World world = withLease(30);
        world.get(2).ignoresCommands = true;
        world.get(2).upstream = null;

        world.run(Duration.ofSeconds(7));

        assertThat(world.view().member(new NodeId(2)).orElseThrow().electable()).isFalse();
    }
}
