package io.pgbaton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.simulation.RandomWalk.Outcome;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Under random faults no invariant is violated, and the cluster recovers when the faults stop.
class RandomWalkTest {

    @Test
    void passesFixedSeeds() {
        assertThat(failures(Seeds.fixed())).isEmpty();
    }

    @Test
    void passesRegressionSeeds() {
        assertThat(failures(Seeds.regressions())).isEmpty();
    }

    @Test
    void sameSeedProducesSameWalk() {
        Outcome once = new RandomWalk(42, Set.of(), true).run();
        Outcome again = new RandomWalk(42, Set.of(), true).run();
        assertThat(again.trace()).isNotEmpty().isEqualTo(once.trace());
        assertThat(again.events()).isEqualTo(once.events());
    }

    private static List<String> failures(LongStream seeds) {
        return seeds.mapToObj(seed -> new RandomWalk(seed, Set.of(), false).run())
                .filter(outcome -> !outcome.passed())
                .map(outcome -> "seed " + outcome.seed() + ": " + outcome.violation() + "; replay it with "
                        + Seeds.replay(outcome.seed()))
                .toList();
    }
}
