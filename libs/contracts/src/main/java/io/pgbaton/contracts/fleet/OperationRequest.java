package io.pgbaton.contracts.fleet;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation.Stages;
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
        @Nullable Instant at,
        @Nullable Boolean ignoreWindow,
        @Nullable Stages stages) {

    @JsonCreator
    public OperationRequest {}

    public OperationRequest(
            @Nullable RequestId id,
            @Nullable String by,
            @Nullable Boolean dryRun,
            FleetSelector selector,
            OperationAction action,
            @Nullable Integer parallel,
            @Nullable Instant at) {
        this(id, by, dryRun, selector, action, parallel, at, null, null);
    }
}
