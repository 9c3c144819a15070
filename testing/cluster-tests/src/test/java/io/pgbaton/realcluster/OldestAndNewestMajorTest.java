package io.pgbaton.realcluster;

import io.pgbaton.fleet.postgres.PostgresBinaries;
import java.util.List;
import org.junit.jupiter.api.Tag;

/// Runs the core scenarios on the oldest and the newest version, or on the one that `./verify --postgres` selects.
@Tag("integration")
class OldestAndNewestMajorTest extends CoreScenarios {

    OldestAndNewestMajorTest() {
        super(
                System.getenv().getOrDefault("PG_BINDIR", "").isBlank()
                        ? List.of(PostgresBinaries.MIN_MAJOR_VERSION, PostgresBinaries.MAX_MAJOR_VERSION)
                        : List.of(PostgresBinaries.find().majorVersion()));
    }
}
