package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.FailoverEvent;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SteadyTest {

    private final World world = World.ofNodes(3);

    @Test
    void registeredClusterHasPrimaryAndElectableStandbys() {
        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.view().term().value()).isEqualTo(1);
        assertThat(world.view().members()).allMatch(ClusterView.Member::electable);
        assertThat(world.view().member(new NodeId(2)).orElseThrow().upstream()).isEqualTo(new NodeId(1));
    }

    @Test
    void writesNothingWhileIdle() {
        int before = world.log.size();
        world.run(Duration.ofMinutes(5));
        assertThat(world.log).hasSize(before);
        assertThat(world.events).isEmpty();
    }

    @Test
    void rewritesCurrentViewPeriodicallyWithoutChangingIt() {
        ClusterView before = world.view();
        int written = world.log.size();
        world.run(Duration.ofMinutes(125));
        assertThat(world.log).hasSize(written + 1);
        assertThat(world.logged(Decision.ViewChanged.class).getLast().view()).isEqualTo(before);
        assertThat(world.logged(Decision.ViewChanged.class).getLast().reason()).isEqualTo(Reason.VIEW_REPEATED);
        assertThat(world.view()).isEqualTo(before);

        world.restartService();
        assertThat(world.view()).isEqualTo(before);
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(2)))
                .isTrue();
    }

    @Test
    void flappingWalReceiverCreatesNoViews() {
        long before = world.view().version();
        for (int i = 0; i < 20; i++) {
            world.get(2).upstream = i % 2 == 0 ? null : new NodeId(1);
            world.run(Duration.ofSeconds(1));
        }
        assertThat(world.view().version()).isEqualTo(before);
    }

    @Test
    void reportsUnavailableStandbyAndExcludesItUntilItReturns() {
        world.get(2).silent = true;
        world.run(Duration.ofSeconds(10));
        assertThat(world.count(EventKind.STANDBY_FAILURE)).isEqualTo(1);
        assertThat(world.view().member(new NodeId(2)).orElseThrow().electable()).isFalse();

        world.get(2).silent = false;
        world.run(Duration.ofSeconds(3));
        assertThat(world.count(EventKind.STANDBY_RECOVERY)).isEqualTo(1);
        assertThat(world.view().member(new NodeId(2)).orElseThrow().electable()).isTrue();
    }

    @Test
    void givesTheOldPrimaryOfASwitchoverTimeToRejoin() {
        world.submit(new Request.Switchover(new NodeId(2), false, null));
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(5)))
                .isTrue();
        world.get(1).state = ServerState.STOPPED;
        world.get(1).ignoresCommands = true;
        world.run(Duration.ofSeconds(20));
        assertThat(world.count(EventKind.STANDBY_FAILURE)).isZero();

        world.run(Duration.ofSeconds(20));
        assertThat(world.count(EventKind.STANDBY_FAILURE)).isEqualTo(1);
    }

    @Test
    void repeatsFollowCommandAtLimitedRate() {
        world.get(2).ignoresCommands = true;
        world.get(2).upstream = null;
        long before = world.logged(Decision.Follow.class).size();
        world.run(Duration.ofSeconds(20));
        assertThat(world.logged(Decision.Follow.class).size() - before).isBetween(2L, 5L);
    }

    @Test
    void sendsRejoinToStoppedStandby() {
        world.get(3).state = ServerState.STOPPED;
        world.run(Duration.ofSeconds(6));
        assertThat(world.get(3).upstream).isEqualTo(new NodeId(1));
        assertThat(world.logged(Decision.Rejoin.class)).hasSize(1);
    }

    @Test
    void sendsRejoinToSecondWritableNode() {
        world.get(3).role = Role.PRIMARY;
        world.get(3).ignoresCommands = true;
        world.run(Duration.ofSeconds(6));
        assertThat(world.logged(Decision.Rejoin.class)).isNotEmpty();
        assertThat(world.isSteady(1)).isTrue();
    }

    @Test
    void newNodeJoinsAndBecomesElectable() {
        ScriptedAgent newcomer = world.agent(4);
        newcomer.upstream = new NodeId(1);
        world.run(Duration.ofSeconds(3));
        assertThat(world.count(EventKind.STANDBY_REGISTER)).isEqualTo(1);
        assertThat(world.view().member(new NodeId(4)).orElseThrow().electable()).isTrue();
    }

    @Test
    void refusesNodeWithDifferentSystemIdOnce() {
        world.agent(4).system = new SystemId("42");
        world.run(Duration.ofSeconds(30));
        assertThat(world.count(EventKind.AGENT_REFUSED)).isEqualTo(1);
        assertThat(world.last(EventKind.AGENT_REFUSED).outcome().data())
                .containsEntry("reason", Reason.SYSTEM_ID_MISMATCH.name());
        assertThat(world.view().member(new NodeId(4))).isEmpty();
    }

    @Test
    void reportsDuplicateNodeIdOnceAndExcludesNode() {
        ScriptedAgent duplicate = new ScriptedAgent(world.cluster, 3);
        duplicate.boot = "boot-2";
        for (int i = 0; i < 10; i++) {
            world.read(duplicate.beat());
            world.run(Duration.ofMillis(500));
        }
        assertThat(world.count(EventKind.AGENT_REFUSED)).isEqualTo(1);
        assertThat(world.last(EventKind.AGENT_REFUSED).outcome().data())
                .containsEntry("reason", Reason.DUPLICATE_NODE.name());
        assertThat(world.view().member(new NodeId(3)).orElseThrow().electable()).isFalse();
    }

    @Test
    void duplicateOfPrimaryCannotReleaseLease() {
        ScriptedAgent duplicate = new ScriptedAgent(world.cluster, 1);
        duplicate.boot = "boot-2";
        for (int i = 0; i < 6; i++) {
            world.read(duplicate.beat());
            world.run(Duration.ofMillis(500));
        }
        duplicate.term = world.view().term();
        duplicate.crash();
        world.read(duplicate.beat());
        world.decide();
        assertThat(world.phase()).isInstanceOf(Phase.Steady.class);
    }

    @Test
    void restartedAgentIsNotDuplicate() {
        world.get(2).boot = "boot-2";
        world.run(Duration.ofSeconds(20));
        assertThat(world.events).isEmpty();
    }

    @Test
    void configurationChangeCreatesNewView() {
        long before = world.view().version();
        world.get(2).election(50, "elsewhere", true);
        world.run(Duration.ofSeconds(1));
        assertThat(world.view().version()).isEqualTo(before + 1);
        assertThat(world.logged(Decision.ViewChanged.class).getLast().reason()).isEqualTo(Reason.NODE_CHANGED);
    }

    @Test
    void ignoresViewNotBasedOnCurrentView() {
        ClusterView forged = new ClusterView(
                world.cluster,
                world.view().version() + 1,
                world.view().reign(),
                new Phase.Halted(Reason.NO_CANDIDATE, ""),
                world.view().members());
        long stale = world.view().version() - 1;
        world.read(new FailoverEvent.DecisionRead(
                new Decision.ViewChanged(forged, stale, Reason.NO_CANDIDATE, "a conflicting write that lost")));
        assertThat(world.isSteady(1)).isTrue();
    }

    @Test
    void kafkaOutageDoesNotCountAsSilence() {
        for (int seconds : new int[] {2, 3, 60, 300}) {
            world.kafkaDown = true;
            world.run(Duration.ofSeconds(seconds).plusMillis(50));
            world.kafkaDown = false;
            // worst case: the service reconnects before the agents, and its marker is delivered
            world.agents.values().forEach(agent -> agent.silent = true);
            world.run(Duration.ofMillis(1200));
            world.agents.values().forEach(agent -> agent.silent = false);
            world.run(Duration.ofSeconds(20));
            assertThat(world.isSteady(1)).isTrue();
            assertThat(world.view().term().value())
                    .as("outage of %d s", seconds)
                    .isEqualTo(1);
        }
        assertThat(world.logged(Decision.Freeze.class)).isEmpty();
    }

    @Test
    void replacesPrimaryLostDuringKafkaOutageAfterFullLease() {
        world.kafkaDown = true;
        world.run(Duration.ofMillis(60_050));
        world.get(1).silent = true;
        world.kafkaDown = false;
        world.run(Duration.ofMillis(2900));
        assertThat(world.phase()).isInstanceOf(Phase.Steady.class);
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(3)))
                .isTrue();
    }

    @Test
    void stalledServiceStartsNoFailover() {
        for (int seconds : new int[] {1, 2, 4, 60}) {
            world.stallService(Duration.ofSeconds(seconds));
            world.run(Duration.ofSeconds(10));
            assertThat(world.isSteady(1)).isTrue();
            assertThat(world.view().term().value())
                    .as("paused for %d s", seconds)
                    .isEqualTo(1);
        }
    }

    @Test
    void lateHeartbeatOfPreviousBootIsNotDuplicate() {
        Heartbeat late = world.get(1).beat();
        world.get(1).boot = "boot-2";
        world.get(1).crash();
        world.read(world.get(1).beat());
        world.read(late);
        world.read(world.get(1).beat());
        world.decide();
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        assertThat(world.count(EventKind.AGENT_REFUSED)).isZero();
    }

    @Test
    void lateHeartbeatOfPreviousBootDoesNotHideRelease() {
        Heartbeat late = world.get(1).beat();
        world.get(1).boot = "boot-2";
        world.get(1).crash();
        world.read(world.get(1).beat());
        world.read(late);
        world.decide();
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
    }

    @Test
    void restartedServiceKnowsPositionOfLostPrimary() {
        world.get(1).lsn += 5000;
        world.run(Duration.ofSeconds(1));
        world.get(1).silent = true;
        world.run(Duration.ofSeconds(1));
        world.restartService();
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Halted, Duration.ofSeconds(10)))
                .isTrue();
    }
}
