package io.pgbaton.realcluster;

import java.util.List;
import org.junit.jupiter.api.Tag;

/// Runs the core scenarios on PostgreSQL 16 and 17.
@Tag("long")
class Postgres16And17Test extends CoreScenarios {

    Postgres16And17Test() {
        super(List.of(16, 17));
    }
}
