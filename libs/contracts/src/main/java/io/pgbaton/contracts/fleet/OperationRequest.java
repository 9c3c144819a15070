package io.pgbaton.contracts.fleet;

import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.OperationAction;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The body of `POST /api/v1/operations`. An `id` makes a retry idempotent, and `parallel` defaults to 1.
public record OperationRequest(
        @Nullable RequestId id,
        @Nullable String by,
        @Nullable Boolean dryRun,
        FleetSelector selector,
        OperationAction action,
        @Nullable Integer parallel,
        @Nullable Instant at) {}
