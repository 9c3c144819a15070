package io.pgbaton.realcluster;

import java.util.List;
import org.junit.jupiter.api.Tag;

/// Runs the core scenarios on PostgreSQL 14 and 15.
@Tag("long")
class Postgres14And15Test extends CoreScenarios {

    Postgres14And15Test() {
        super(List.of(14, 15));
    }
}
