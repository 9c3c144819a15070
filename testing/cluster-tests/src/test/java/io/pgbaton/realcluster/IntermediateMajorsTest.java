package io.pgbaton.realcluster;

import io.pgbaton.fleet.postgres.PostgresBinaries;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/// Runs the core scenarios on the versions between the oldest and the newest.
@Tag("long")
class IntermediateMajorsTest extends CoreScenarios {

    IntermediateMajorsTest() {
        super(IntStream.range(PostgresBinaries.MIN_MAJOR_VERSION + 1, PostgresBinaries.MAX_MAJOR_VERSION)
                .boxed()
                .toList());
    }
}
