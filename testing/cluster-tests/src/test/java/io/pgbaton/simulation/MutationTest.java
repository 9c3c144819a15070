package io.pgbaton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.simulation.faults.MutationCase;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Each rule is necessary: without it, a drill or a random walk violates an invariant.
class MutationTest {

    static List<MutationCase> mutations() {
        return MutationCase.ALL;
    }

    @ParameterizedTest
    @MethodSource("mutations")
    void detectsMissingRule(MutationCase mutation) {
        assertThat(new MutationSearch(mutation).find())
                .as("within %d seeds", mutation.seeds())
                .isPresent();
    }
}
