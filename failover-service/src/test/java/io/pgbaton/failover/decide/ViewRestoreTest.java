package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.ViewOffer;
import io.pgbaton.contracts.request.Request;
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
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().details()).contains("Start the agent of n3");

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
