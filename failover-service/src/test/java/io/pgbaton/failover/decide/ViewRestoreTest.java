package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.ViewOffer;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.FailoverEvent;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A failover service that has no view restores one from the copies that agents offer (rule O6).
class ViewRestoreTest {

    private final World world = World.ofNodes(3);

    private ClusterView loseLog() {
        ClusterView stored = world.view();
        world.log.clear();
        world.agents.values().forEach(ScriptedAgent::readFromStart);
        world.restartService();
        return stored;
    }

    private void offer(int node, ClusterView view, boolean leaseHeld) {
        world.read(new ViewOffer(
                world.cluster,
                new NodeId(node),
                world.get(node).boot,
                new String(JsonCodec.write(view), StandardCharsets.UTF_8),
                leaseHeld));
    }

    @Test
    void restoresLeaseHolderViewWithPauseAndLabels() {
        world.submit(new Request.Pause("maintenance", null));
        world.submit(new Request.LabelCluster(Map.of("tier", "1"), List.of()));
        world.run(Duration.ofSeconds(2));
        ClusterView stored = loseLog();

        offer(1, stored, true);
        world.decide();

        assertThat(world.view()).isEqualTo(stored);
        assertThat(world.view().policy().paused()).isPresent();
        assertThat(world.view().labels()).containsEntry("tier", "1");
        assertThat(world.count(EventKind.VIEW_RESTORED)).isEqualTo(1);
    }

    @Test
    void requiresEveryServerWithoutLeaseHolder() {
        world.get(3).silent = true;
        world.get(1).crash();
        ClusterView stored = loseLog();
        offer(1, stored, false);
        offer(2, stored, false);
        world.run(Duration.ofMinutes(1));
        assertThat(world.phase()).isInstanceOf(Phase.Unregistered.class);
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().details()).contains("no view from the agent of n3");

        world.get(3).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(2)))
                .isTrue();
    }

    @Test
    void operatorCanRestoreWithoutPrimary() {
        world.get(1).silent = true;
        ClusterView stored = loseLog();
        offer(2, stored, false);
        offer(3, stored, false);
        world.submit(new Request.RegisterPrimary(new NodeId(2)));
        world.run(Duration.ofMinutes(1));
        assertThat(world.phase()).isInstanceOf(Phase.Unregistered.class);
        assertThat(world.last(EventKind.REQUEST_REFUSED).outcome().details()).contains("not restored yet");

        world.submit(new Request.AcceptLoss(new NodeId(3), true));
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(5)))
                .isTrue();
    }

    @Test
    void doesNotRestoreOutdatedView() {
        ClusterView outdated = world.view();
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(2)))
                .isTrue();
        loseLog();
        world.run(Duration.ofSeconds(1));
        IntStream.rangeClosed(1, 3).forEach(node -> offer(node, outdated, false));
        world.run(Duration.ofMinutes(1));
        assertThat(world.phase()).isInstanceOf(Phase.Unregistered.class);
    }

    /// Registers an installation for the node and returns the view that records it.
    private ClusterView install(int node, String installation) {
        world.get(node).installed(installation, 1, "host");
        world.run(Duration.ofSeconds(15));
        assertThat(world.view().member(new NodeId(node)).orElseThrow().profile().installation())
                .isEqualTo(installation);
        return world.view();
    }

    @Test
    void offerOfReplacedAgentDoesNotAccountForItsNode() {
        ClusterView outdated = install(3, "replaced");
        install(3, "current");
        world.get(3).silent = true;
        world.get(1).crash();
        ClusterView stored = loseLog();

        offer(1, stored, false);
        offer(2, stored, false);
        world.get(3).installed("replaced", 2, "host");
        offer(3, outdated, false);
        world.run(Duration.ofMinutes(1));

        assertThat(world.phase()).isInstanceOf(Phase.Unregistered.class);
    }

    @Test
    void offerOfReplacedAgentDoesNotHideNewerView() {
        ClusterView outdated = install(3, "replaced");
        install(3, "current");
        ClusterView stored = loseLog();

        offer(1, outdated, false);
        offer(2, outdated, false);
        offer(3, stored, false);
        world.get(3).installed("replaced", 2, "host").silent = true;
        offer(3, outdated, false);
        world.run(Duration.ofSeconds(10));

        assertThat(world.logged(Decision.ViewChanged.class).getFirst().view()).isEqualTo(stored);
    }

    @Test
    void ignoresEarlierPositionOfSecondAgent() {
        ClusterView stored = install(1, "current");
        MonotonicTime now = new MonotonicTime(0);
        Heartbeat ofSecondAgent = new ScriptedAgent(world.cluster, 1)
                .installed("copy", 1, "other")
                .beat();

        ClusterState restored = ClusterState.unknown(world.cluster, now)
                .after(new FailoverEvent.PositionRead(ofSecondAgent), now)
                .after(new FailoverEvent.PositionRead(world.get(2).beat()), now)
                .after(
                        new FailoverEvent.DecisionRead(new Decision.ViewChanged(
                                stored, stored.version() - 1, Reason.VIEW_RESTORED, "restored")),
                        now);

        assertThat(restored.evidence().lastWal(new NodeId(1))).isEmpty();
        assertThat(restored.evidence().lastWal(new NodeId(2))).isPresent();
    }

    @Test
    void restoresOwnCopyWhenAgentsSendNoOffer() {
        ClusterView stored = loseLog();
        world.recall(stored);
        assertThat(world.runUntil(() -> world.view().equals(stored), Duration.ofSeconds(10)))
                .isTrue();
    }

    @Test
    void primaryMovesAboveTermPromisedInLostElection() {
        ClusterView stored = loseLog();
        world.get(2).promised = stored.term().next();
        offer(1, stored, true);
        world.run(Duration.ofSeconds(3));
        assertThat(world.isSteady(1)).isTrue();
        assertThat(world.view().term()).isGreaterThan(stored.term().next());
    }
}
