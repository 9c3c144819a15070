package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// A node that returns during an election or a halt may be the candidate that was missing.
class OpenElectionTest {

    private static final Duration SOON = Duration.ofSeconds(10);

    private final World world = World.ofNodes(3);

    private void loseThePrimary() {
        world.get(1).crash();
        world.read(world.get(1).beat());
        world.get(1).silent = true;
    }

    @Test
    void raisesTermAboveEarlierPromise() {
        world.get(2).silent = true;
        world.get(3).silent = true;
        loseThePrimary();
        world.run(Duration.ofSeconds(2));
        assertThat(world.phase()).isInstanceOf(Phase.Freezing.class);

        world.get(3).promised = new Term(9);
        world.get(3).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(3), SOON)).isTrue();
        assertThat(world.view().term()).isEqualTo(new Term(10));
    }

    @Test
    void slowStandbysCauseNoRefusal() {
        world.get(2).silent = true;
        world.get(3).silent = true;
        loseThePrimary();
        world.run(Duration.ofMillis(900));
        world.get(3).silent = false;

        assertThat(world.runUntil(() -> world.isSteady(3), SOON)).isTrue();
        assertThat(world.count(EventKind.FAILOVER_REFUSED)).isZero();
    }

    @Test
    void bestStandbyIsChosenAlthoughAllPromisesAreLate() {
        world.get(2).ignoresCommands = true;
        world.get(3).ignoresCommands = true;
        loseThePrimary();
        world.run(Duration.ofMillis(1_500));

        promise(2, world.get(1).lsn - 100);
        promise(3, world.get(1).lsn);

        assertThat(world.view().primary()).as("%s", world.view().phase()).contains(new NodeId(3));
    }

    private void promise(int node, long lsn) {
        world.read(FreezeAnswer.promised(
                world.cluster,
                new NodeId(node),
                world.view().term().next(),
                new FreezeAnswer.Position(
                        Objects.requireNonNull(world.view().reign().timeline()), new Lsn(lsn), new Lsn(lsn))));
        world.run(Duration.ofMillis(200));
    }

    @Test
    void haltEndsWhenCaughtUpStandbyReturns() {
        world.get(1).lsn += 5000;
        world.get(3).lsn = world.get(1).lsn;
        world.run(Duration.ofSeconds(1));
        world.get(3).silent = true;
        loseThePrimary();
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Halted, SOON))
                .isTrue();

        world.get(3).silent = false;
        assertThat(world.runUntil(() -> world.isSteady(3), SOON)).isTrue();
    }

    @Test
    void staysHaltedWhenLaggingStandbyReturns() {
        world.get(1).lsn += 5000;
        world.run(Duration.ofSeconds(1));
        world.get(3).silent = true;
        loseThePrimary();
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Halted, SOON))
                .isTrue();

        world.get(3).silent = false;
        long version = world.view().version();
        world.run(Duration.ofSeconds(60));
        assertThat(world.view().version()).isEqualTo(version);
    }

    @Test
    void standbyThatValidationRejectsSuppliesItsWal() {
        world.get(1).lsn += 5000;
        world.get(3).lsn = world.get(1).lsn;
        world.get(3).validationError = "the backup disk is full";
        world.run(Duration.ofSeconds(1));
        loseThePrimary();

        assertThat(world.runUntil(() -> world.isSteady(2), SOON)).isTrue();
        assertThat(Decision.Tail.sequence(
                                world.logged(Decision.Promote.class).getLast().tail())
                        .getLast())
                .extracting(Decision.Tail::from, Decision.Tail::required)
                .containsExactly(world.get(3).node, true);
    }
}
