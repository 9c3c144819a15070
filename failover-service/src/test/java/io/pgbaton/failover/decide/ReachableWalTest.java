package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.evidence.ClusterEvidence;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Rules E1 and E3: the chosen node copies the WAL that other members have, and a failing candidate blocks no other.
class ReachableWalTest {

    private static final Duration LONG = Duration.ofSeconds(40);

    private final World world = World.ofNodes(4);

    @Test
    void copiesFromStandbyThatCannotBePromotedEvenBeyondTheLagLimit() {
        world.get(4).election(0, "default", true);
        write(5_000, 1, 4);

        world.get(1).silent = true;

        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
        assertThat(tails()).containsExactly("4 required");
    }

    @Test
    void earlierReleaseOnStandbyWithMoreWalDoesNotBlockFailover() {
        world.get(4).election(100, "default", false).earlierRelease = true;
        write(1, 1, 4);

        world.get(1).silent = true;

        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
        assertThat(tails()).isEmpty();
    }

    @Test
    void triesCrashedPrimaryBeforeTheFurthestStandby() {
        world.get(4).election(100, "default", false);
        write(1, 1, 4);

        world.get(1).crash();

        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
        assertThat(tails()).containsExactly("1 optional", "4 required");
    }

    @Test
    void copiesFromDiskOfStandbyWhoseServerIsDown() {
        world.get(1).silent = true;
        world.get(4).state = ServerState.CRASHED;

        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
        assertThat(tails()).containsExactly("4 optional");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void copiesFromNodeThatMissedTheLastPrimaryUnlessItHasDiverged(long beyondFork, boolean copies) {
        ScriptedAgent late = world.get(4);
        write(100, 1, 2, 4);
        late.silent = true;
        world.run(LONG);
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
        world.submit(new Request.Acknowledge());
        world.run(Duration.ofSeconds(5));

        late.lsn += beyondFork;
        late.ignoresCommands = true;
        late.silent = false;
        world.get(2).silent = true;
        // node 3 has not reached the new timeline
        world.get(3).upstream = null;
        world.get(3).timeline = late.timeline;
        world.get(3).ignoresCommands = true;
        world.runUntil(() -> world.phase() instanceof Phase.Freezing, LONG);
        late.ignoresCommands = false;
        world.get(3).ignoresCommands = false;

        assertThat(world.runUntil(() -> world.isSteady(3), LONG)).isTrue();
        assertThat(tails()).isEqualTo(copies ? List.of("4 required") : List.of());
    }

    @Test
    void everyCandidateGetsItsTurn() {
        world.get(2).promotes = false;
        world.get(3).promotes = false;

        world.get(1).silent = true;

        assertThat(world.runUntil(() -> world.isSteady(4), LONG.multipliedBy(2)))
                .isTrue();
        assertThat(world.logged(Decision.Promote.class).stream()
                        .map(promote -> promote.node().value())
                        .distinct())
                .containsExactly(1, 2, 3, 4);
    }

    @Test
    void primaryThatLacksOneReplayedByteDoesNotResumeDuringPause() {
        world.submit(new Request.Pause("patching", null));
        write(1, 1, 2);

        world.get(1).crash();
        world.get(1).lsn--;
        world.get(1).startAsStandby();
        world.run(LONG);

        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().data())
                .containsEntry("reason", Reason.PRIMARY_BEHIND.name());
        world.submit(new Request.Resume());
        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
    }

    @Test
    void standbyReplacesPrimaryThatHasRestartedWithMoreWal() {
        write(1, 1);
        world.get(1).crash();
        world.get(1).startAsStandby();

        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
        assertThat(tails()).containsExactly("1 required");
    }

    @Test
    void newOwnerKnowsThePositionFromBeforeARevert() {
        ScriptedAgent standby = world.get(2);
        Heartbeat before = standby.installed("original", 1, "first-boot").beat();
        standby.lsn--;
        Heartbeat reverted = standby.installed("original", 1, "second-boot").beat();
        Heartbeat ofOtherAgent = standby.installed("other", 1, "other-host").beat();

        assertThat(replayedAfterTakeover(before, reverted)).isEqualTo(replayedAfterTakeover(before));
        assertThat(replayedAfterTakeover(before, ofOtherAgent))
                .isEqualTo(replayedAfterTakeover(ofOtherAgent))
                .isNotEqualTo(replayedAfterTakeover(before));
    }

    private static List<PrimaryPosition> replayedAfterTakeover(Heartbeat... earlier) {
        ClusterEvidence evidence = ClusterEvidence.none(new MonotonicTime(0));
        for (Heartbeat heartbeat : earlier) {
            evidence = evidence.withEarlierPosition(heartbeat);
        }
        return evidence.replayed(earlier[0].node()).toList();
    }

    private void write(long bytes, int... nodes) {
        for (int node : nodes) {
            world.get(node).lsn += bytes;
        }
        world.run(Duration.ofSeconds(2));
    }

    private List<String> tails() {
        return Decision.Tail.sequence(
                        world.logged(Decision.Promote.class).getLast().tail())
                .stream()
                .map(tail -> tail.from() + (tail.required() ? " required" : " optional"))
                .toList();
    }
}
