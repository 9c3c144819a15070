package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Rules F5, M2: only the most recent primary has all WAL without streaming from another node.
class FormerPrimaryTest {

    private static final Duration SOON = Duration.ofSeconds(2);
    private static final NodeId N1 = new NodeId(1);
    private static final NodeId N2 = new NodeId(2);

    private final World world = World.ofNodes(3);

    @Test
    void doesNotPromoteFormerPrimaryThatHasNotRejoined() {
        world.get(1).crash();
        world.read(world.get(1).beat());
        world.get(1).startAsStandby();
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, SOON))
                .isTrue();
        assertThat(world.get(1).promised).isEqualTo(world.view().term());
        world.get(1).ignoresCommands = true;
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
        assertThat(isElectable(N1)).isFalse();

        world.get(3).silent = true;
        world.get(2).crash();
        world.read(world.get(2).beat());
        world.get(1).ignoresCommands = false;
        world.run(Duration.ofSeconds(10));

        assertThat(world.get(1).promised).isEqualTo(new Term(3));
        assertThat(world.logged(Decision.Promote.class))
                .extracting(Decision.Promote::node)
                .containsExactly(N1, N2);
        world.get(2).startAsStandby();
        assertThat(world.runUntil(() -> world.isSteady(2), Duration.ofSeconds(10)))
                .isTrue();
    }

    @Test
    void formerPrimaryDoesNotBecomeElectableDuringAnotherPromotion() {
        world.get(1).crash();
        world.read(world.get(1).beat());
        world.get(1).startAsStandby();
        world.get(1).ignoresCommands = true;
        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
        world.get(3).silent = true;
        world.get(2).crash();
        world.read(world.get(2).beat());
        world.get(2).promotes = false;
        world.get(2).startAsStandby();
        world.get(1).ignoresCommands = false;
        assertThat(world.runUntil(
                        () -> world.view().term().equals(new Term(3)) && world.phase() instanceof Phase.Promoting,
                        Duration.ofSeconds(10)))
                .isTrue();
        world.get(2).silent = true;
        world.run(Duration.ofSeconds(60));

        assertThat(world.get(1).promised.isAtLeast(new Term(3))).isTrue();
        assertThat(isElectable(N1)).isFalse();
        assertThat(world.logged(Decision.Promote.class).stream().skip(2).map(Decision.Promote::node))
                .containsOnly(N2);
    }

    /// Rule R4: its timeline has the same number as the one that the next candidate opens, but a different history.
    @Test
    void partlyPromotedCandidateIsNotElectableUnderNextPrimary() {
        world.get(2).promotes = false;
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, SOON))
                .isTrue();
        world.get(1).silent = true;
        world.get(2).timeline++;
        world.get(3).promotes = false;
        assertThat(world.runUntil(
                        () -> world.view().isPrimary(new NodeId(3)) && isElectable(N2), Duration.ofMinutes(2)))
                .isTrue();
        world.get(3).promotes = true;
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(60)))
                .isTrue();
        assertThat(world.view().reign().timeline()).isEqualTo(new Timeline(world.get(2).timeline));
        assertThat(isElectable(N2)).isFalse();
    }

    private boolean isElectable(NodeId node) {
        return world.view().member(node).filter(ClusterView.Member::electable).isPresent();
    }

    @Test
    void doesNotChooseManuallyPromotedStandbyForItsNewerTimeline() {
        long last = Objects.requireNonNull(world.view().reign().timeline()).value();
        world.get(2).timeline = last + 1;
        world.get(2).lsn += 100;
        world.get(1).crash();
        assertThat(world.runUntil(() -> world.isSteady(3), Duration.ofSeconds(10)))
                .isTrue();
        assertThat(world.last(EventKind.DECISION_EXPLAINED).outcome().data().get("explanation"))
                .contains("is on a timeline that no election opened");
    }

    @Test
    void failedCandidatesDoNotChangeLastPrimary() {
        ClusterView.Reign confirmed = reign(4, N1, new Timeline(2), null);
        ClusterView.Held first = new ClusterView.Held(N1, new Term(4));
        assertThat(confirmed.held()).contains(first);
        ClusterView.Reign failed = reign(5, N2, null, confirmed.held().orElse(null));
        assertThat(failed.held()).contains(first);
        assertThat(reign(6, N2, null, failed.held().orElse(null)).held()).contains(first);
        assertThat(reign(6, N2, new Timeline(3), first).held()).contains(new ClusterView.Held(N2, new Term(6)));
        assertThat(ClusterView.Reign.NONE.held()).isEmpty();
    }

    private static ClusterView.Reign reign(
            long term, NodeId primary, @Nullable Timeline timeline, ClusterView.@Nullable Held before) {
        return new ClusterView.Reign(new Term(term), primary, new SystemId("7"), timeline, List.of(), before);
    }

    /// A new primary reports its timeline late if its agent restarts during the promotion or cannot log in.
    @Test
    void doesNotPromoteFormerPrimaryWhenSuccessorReportedTimelineLate() {
        World two = World.ofNodes(2);
        two.get(2).promotes = false;
        two.get(1).crash();
        two.get(1).silent = true;
        assertThat(two.runUntil(() -> two.phase() instanceof Phase.Promoting, Duration.ofSeconds(10)))
                .isTrue();
        two.get(2).positionUnknown = true;
        two.get(2).promotes = true;
        assertThat(two.runUntil(() -> two.isSteady(2), Duration.ofSeconds(10))).isTrue();
        two.get(2).positionUnknown = false;
        two.run(SOON);
        assertThat(two.view().reign().timeline()).isEqualTo(new Timeline(two.get(2).timeline));
        assertThat(two.view().reign().opened())
                .contains(new ClusterView.Opened(
                        new Timeline(two.get(2).timeline), two.view().term()));

        two.get(2).silent = true;
        assertThat(two.runUntil(() -> two.phase() instanceof Phase.Freezing, Duration.ofSeconds(10)))
                .isTrue();
        two.get(1).silent = false;
        two.get(1).startAsStandby();
        two.run(Duration.ofSeconds(20));
        assertThat(two.view().isPrimary(N2)).isTrue();
    }
}
