package io.pgbaton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.simulation.faults.Drill;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Every drill passes while all rules apply.
class DrillTest {

    private static final int SEEDS = 10;

    @ParameterizedTest
    @EnumSource
    void passesWithAllRules(Drill drill) {
        List<String> failures = LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> new RandomWalk(seed, Optional.of(drill), Set.of(), false).run())
                .filter(outcome -> !outcome.passed())
                .map(outcome -> "seed " + outcome.seed() + ": " + outcome.violation())
                .toList();
        assertThat(failures).isEmpty();
    }
}
