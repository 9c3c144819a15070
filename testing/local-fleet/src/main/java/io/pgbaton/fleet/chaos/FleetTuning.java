package io.pgbaton.fleet.chaos;

import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import java.util.List;
import java.util.Optional;

/// The PostgreSQL version of a fleet, and additional lines for `postgresql.conf` and `failover.properties`.
public record FleetTuning(Optional<PostgresBinaries> postgres, List<String> postgresLines, List<String> failoverLines) {

    static final FleetTuning NONE = new FleetTuning(Optional.empty(), List.of(), List.of());

    FleetPlan applyTo(FleetPlan plan) {
        return postgres.map(binaries -> plan.withPostgres(
                        List.of(binaries.directory().toAbsolutePath().toString())))
                .orElse(plan);
    }
}
