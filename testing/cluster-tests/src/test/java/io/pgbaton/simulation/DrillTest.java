package io.pgbaton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.simulation.faults.Drill;
import io.pgbaton.simulation.faults.MutationCase;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Each rule has a drill that passes with the rule and violates an invariant without it.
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

    static List<MutationCase> teeth() {
        return MutationCase.ALL;
    }

    @ParameterizedTest
    @MethodSource("teeth")
    void detectsMissingRule(MutationCase mutation) {
        assertThat(new MutationSearch(mutation).find())
                .as("within %d seeds", mutation.seeds())
                .isPresent();
    }
}
