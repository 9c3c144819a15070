package io.pgbaton.simulation;

import io.pgbaton.simulation.faults.MutationCase;
import java.util.Optional;
import java.util.stream.LongStream;

/// Searches for a seed at which a missing rule causes a violation.
record MutationSearch(MutationCase mutation) {

    /// Returns the first walk that fails.
    Optional<RandomWalk.Outcome> find() {
        return LongStream.rangeClosed(1, mutation.seeds())
                .mapToObj(seed -> new RandomWalk(seed, mutation.drill(), mutation.without(), false).run())
                .filter(outcome -> !outcome.passed())
                .findFirst();
    }
}
