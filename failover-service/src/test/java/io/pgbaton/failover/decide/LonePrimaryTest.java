package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Rule F5a: a primary that is lost before any standby has reached its timeline has WAL that no other node has.
class LonePrimaryTest {

    private static final Duration SOON = Duration.ofSeconds(10);

    private World world = World.ofNodes(3);

    /// Kills the new primary's agent during the promotion. The restarted agent must release the lease before it has
    /// queried the server.
    private void promoteNode2AndKillItsAgent() {
        world.get(2).promotes = false;
        world.get(1).crash();
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, SOON))
                .isTrue();
        world.get(2).boot = "boot-2";
        world.get(2).positionUnknown = true;
        world.get(2).promotes = true;
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
        assertThat(world.view().reign().timeline()).isNull();
        world.get(2).crash();
    }

    @Test
    void waitsForLonePrimaryAndChoosesIt() {
        promoteNode2AndKillItsAgent();
        world.run(Duration.ofSeconds(3));
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);

        world.get(2).positionUnknown = false;
        world.get(2).state = ServerState.RUNNING;
        world.get(2).role = Role.STANDBY;
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
        assertThat(world.logged(Decision.ViewChanged.class))
                .extracting(Decision.ViewChanged::reason)
                .contains(Reason.ALONE_ON_TIMELINE);
    }

    /// Kills the candidate's agent after it has sent its claim. The restarted agent reports only after the lease
    /// has expired.
    private ScriptedAgent killCandidateAgent() {
        world.agents.values().forEach(agent -> agent.promotes = false);
        ScriptedAgent old = world.get(world.view().primary().orElseThrow().value());
        old.crash();
        old.silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, SOON))
                .isTrue();
        return silenceCandidate();
    }

    /// Kills the candidate's agent while the old primary runs as a standby.
    private ScriptedAgent killSuccessorAgent() {
        world.agents.values().forEach(agent -> agent.promotes = false);
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, SOON))
                .isTrue();
        world.get(1).startAsStandby();
        return silenceCandidate();
    }

    private ScriptedAgent silenceCandidate() {
        ScriptedAgent next = world.get(world.view().primary().orElseThrow().value());
        next.silent = true;
        world.append(new Decision.Claim(
                world.cluster, world.view().version(), world.view().term(), next.node, "claim of " + next.node));
        next.timeline++;
        next.lsn += 100;
        next.term = world.view().term();
        next.promised = next.term;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Freezing, SOON))
                .isTrue();
        return next;
    }

    private void restart(ScriptedAgent agent) {
        agent.boot += "+";
        agent.crash();
        agent.silent = false;
        world.run(Duration.ofSeconds(1));
        world.agents.values().forEach(each -> each.promotes = true);
        agent.startAsStandby();
    }

    @Test
    void waitsForLonePrimaryBeforeItsNextHeartbeat() {
        ScriptedAgent next = killCandidateAgent();
        world.run(Duration.ofSeconds(2));
        restart(next);
        assertThat(world.runUntil(() -> world.isSteady(next.node.value()), SOON))
                .isTrue();
    }

    @Test
    void waitsAgainAfterStandbyReachedPreviousTimeline() {
        for (int round = 0; round < 3; round++) {
            ScriptedAgent next = killCandidateAgent();
            restart(next);
            assertThat(world.runUntil(() -> world.isSteady(next.node.value()), SOON))
                    .as("round " + round)
                    .isTrue();
            world.agents.values().stream().filter(each -> !each.equals(next)).forEach(each -> {
                each.silent = false;
                each.startAsStandby();
                each.upstream = next.node;
                each.timeline = next.timeline;
                each.lsn = next.lsn;
            });
            world.run(Duration.ofSeconds(5));
        }
    }

    @Test
    void waitsAtMostOneLeaseForSilentCandidate() {
        ScriptedAgent next = killCandidateAgent();
        world.agents.values().forEach(each -> each.promotes = true);
        assertThat(world.runUntil(
                        () -> world.phase() instanceof Phase.Steady,
                        World.RULES.lease().plusSeconds(2)))
                .isTrue();
        assertThat(world.isSteady(next.node.value())).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"2, false", "2, true", "3, false", "3, true"})
    void switchoverWaitsForSilentTarget(int nodes, boolean named) {
        world = World.ofNodes(nodes);
        RequestId request = world.submit(new Request.Switchover(named ? new NodeId(2) : null));
        assertOnlyPromotedNodeAfterRestart(killSuccessorAgent());
        assertThat(world.resultOf(request).outcome().successful()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void failoverWaitsForSilentCandidateAlthoughOldPrimaryIsBack(int nodes) {
        world = World.ofNodes(nodes);
        world.get(1).crash();
        assertOnlyPromotedNodeAfterRestart(killSuccessorAgent());
    }

    private void assertOnlyPromotedNodeAfterRestart(ScriptedAgent next) {
        world.run(Duration.ofSeconds(2));
        restart(next);
        world.run(SOON);
        assertThat(world.logged(Decision.Promote.class))
                .filteredOn(promote -> promote.term().isAbove(new Term(1)))
                .map(Decision.Promote::node)
                .containsOnly(next.node);
        assertThat(world.isSteady(next.node.value())).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void switchoverWaitsAtMostOneLeaseForSilentTarget(int nodes) {
        world = World.ofNodes(nodes);
        world.submit(new Request.Switchover(new NodeId(2)));
        killSuccessorAgent();
        world.agents.values().forEach(each -> each.promotes = true);
        assertThat(world.runUntil(() -> world.isSteady(1), World.RULES.lease().plusSeconds(2)))
                .isTrue();
    }

    @Test
    void promotesAnotherNodeWhenHostIsLost() {
        promoteNode2AndKillItsAgent();
        world.get(2).silent = true;
        assertThat(world.runUntil(() -> world.isSteady(3), SOON)).isTrue();
    }

    @Test
    void promotesAnotherNodeWhenServerDoesNotStart() {
        promoteNode2AndKillItsAgent();
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(60)))
                .isTrue();
    }

    @Test
    void waitsForLonePrimaryAfterServiceRestart() {
        promoteNode2AndKillItsAgent();
        world.restartService();
        world.run(Duration.ofSeconds(3));
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);

        world.get(2).positionUnknown = false;
        world.get(2).startAsStandby();
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
    }

    @Test
    void waitsForLonePrimaryKilledBeforeItsFirstHeartbeat() {
        world.get(2).promotes = false;
        world.get(1).crash();
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, SOON))
                .isTrue();
        ScriptedAgent next = world.get(2);
        next.term = world.view().term();
        world.append(new Decision.Claim(world.cluster, world.view().version(), next.term, next.node, "claim of 2"));
        next.timeline++;
        next.lsn += 100;
        next.crash();
        world.run(Duration.ofSeconds(3));
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);

        next.promotes = true;
        next.startAsStandby();
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
    }

    @Test
    void waitsForLonePrimaryThatNoStandbyFollowed() {
        world.get(1).crash();
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, SOON))
                .isTrue();
        world.get(3).ignoresCommands = true;
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
        world.get(2).lsn += 100;
        world.get(2).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Freezing, SOON))
                .isTrue();
        world.get(3).ignoresCommands = false;
        world.run(Duration.ofSeconds(2));
        restart(world.get(2));
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
    }
}
