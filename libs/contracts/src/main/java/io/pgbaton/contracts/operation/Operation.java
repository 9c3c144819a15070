package io.pgbaton.contracts.operation;

import io.pgbaton.contracts.id.RequestId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The definition of an operation on `size` clusters, of which at most `parallel` are changed at a time.
///
/// @param at the earliest start, or null for an immediate one
public record Operation(
        RequestId id,
        String by,
        Instant created,
        OperationAction action,
        int size,
        int parallel,
        @Nullable Instant at) {

    /// Keeps the list of clusters within Kafka's default record size.
    public static final int MAX_CLUSTERS = 12_000;

    public static final int MAX_PARALLEL = 500;

    public Operation {
        if (!id.value().matches("[A-Za-z0-9][A-Za-z0-9_-]{0,39}")) {
            throw new IllegalArgumentException("an operation ID must have 1 to 40 letters, digits, _ or -");
        }
        if (size < 1 || size > MAX_CLUSTERS) {
            throw new IllegalArgumentException("an operation must have 1 to " + MAX_CLUSTERS + " clusters");
        }
        if (parallel < 1 || parallel > MAX_PARALLEL) {
            throw new IllegalArgumentException("parallel must be between 1 and " + MAX_PARALLEL);
        }
    }
}
