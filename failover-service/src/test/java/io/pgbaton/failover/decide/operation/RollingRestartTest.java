package io.pgbaton.failover.decide.operation;

import static io.pgbaton.failover.decide.operation.ScriptedFleet.restarts;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationControl.Status;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollingRestartTest {

    private static final OperationAction RESTART = new OperationAction.Restart(null);

    private final ScriptedFleet fleet = new ScriptedFleet(2, 3);
    private final World world = fleet.first();

    @ParameterizedTest
    @CsvSource({"false, false, 231, 2", "true, false, 231, 2", "false, true, 123, 1", "true, true, 23123, 1"})
    void ordersRestartsByTheDirectionOfLimits(boolean raises, boolean lowers, String order, int primary) {
        world.get(1).raises = raises;
        world.get(1).lowers = lowers;
        fleet.complete(RESTART);

        assertThat(restarts(world)).isEqualTo(order);
        assertThat(world.isSteady(primary)).isTrue();
    }

    @Test
    void restartsOnlyPendingServers() {
        world.get(3).pendingRestart = List.of("shared_buffers");
        fleet.complete(new OperationAction.Restart(true));

        assertThat(fleet.worlds).map(ScriptedFleet::restarts).containsExactly("3", "");
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "1, 1", "123, 231", "'', ''"})
    void restartsOutdatedServersOnce(String outdated, String order) {
        fleet.update(world, outdated);
        world.get(3).pendingRestart = List.of("shared_buffers");
        fleet.complete(new OperationAction.Restart(null, true));
        fleet.complete(new OperationAction.Restart(null, true));

        assertThat(fleet.worlds).map(ScriptedFleet::restarts).containsExactly(order, "");
    }

    @Test
    void restartsPendingAndOutdatedServersTogether() {
        fleet.update(world, "2");
        world.get(3).pendingRestart = List.of("shared_buffers");
        fleet.complete(new OperationAction.Restart(true, true));

        assertThat(restarts(world)).isEqualTo("23");
    }

    @Test
    void serverThatCannotBeInspectedIsNotUpToDate() {
        world.get(2).binaries = null;
        fleet.run(1);
        fleet.start(new OperationAction.Restart(null, true), 1);
        fleet.reach(Status.FAILED);

        assertThat(fleet.status().problem()).contains("n2 has not reported whether its server is outdated");
    }

    @Test
    void restartsLonePrimaryInPlace() {
        ScriptedFleet lone = new ScriptedFleet(1, 1);
        lone.complete(RESTART);

        assertThat(restarts(lone.first())).isEqualTo("1");
    }

    @Test
    void stopsWhenStandbyFallsBackToPreviousValues() {
        restartFirstStandby();
        world.get(2).parameterProblem = "did not start";
        fleet.reach(Status.FAILED);

        assertThat(fleet.worlds).map(ScriptedFleet::restarts).containsExactly("2", "");
    }

    @Test
    void yieldsToFailoverAndStops() {
        restartFirstStandby();
        world.get(1).crash();
        fleet.reach(Status.FAILED);

        assertThat(world.count(EventKind.FAILOVER_PROMOTE)).isOne();
        assertThat(fleet.status().problem()).contains("failed over");
        assertThat(fleet.worlds).map(ScriptedFleet::restarts).containsExactly("2", "");
    }

    @Test
    void repeatsCommandThatAgentDropped() {
        world.get(2).ignoresCommands = true;
        restartFirstStandby();
        world.get(2).ignoresCommands = false;
        fleet.reach(Status.DONE);

        assertThat(world.agents.values()).allMatch(agent -> agent.starts == 1);
    }

    @Test
    void waitsForSlowStartupAndCatchUp() {
        restartFirstStandby();
        world.get(2).recover(Duration.ZERO);
        world.run(Duration.ofMinutes(11));
        world.get(2).finishRecovery();
        world.get(2).lagBytes = 1L << 30;
        world.run(Duration.ofMinutes(11));
        assertThat(restarts(world)).isEqualTo("2");
        world.get(2).lagBytes = 0;
        fleet.reach(Status.DONE);
    }

    @Test
    void failsWhenStartupStalls() {
        restartFirstStandby();
        world.get(2).recover(Duration.ofMinutes(1));
        fleet.reach(Status.FAILED);
        assertThat(fleet.status().problem()).contains("timed out");
    }

    @ParameterizedTest
    @CsvSource({"5000, 500, DONE", "5000, 5000, FAILED", "5000, 0, FAILED", "50000, 500, FAILED"})
    void toleratesOnlyBriefLagAboveTheLimit(long bytes, long millis, Status result) {
        world.agents.values().forEach(agent -> {
            agent.lagBytes = bytes;
            agent.lagMillis = millis;
        });
        fleet.run(1);
        fleet.start(RESTART, 1);
        fleet.reach(result);
        assertThat(world.isSteady(result == Status.DONE ? 2 : 1)).isTrue();
    }

    private void restartFirstStandby() {
        fleet.start(RESTART, 1);
        fleet.until(() -> !restarts(world).isEmpty());
    }
}
