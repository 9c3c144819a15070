package io.pgbaton.contracts.report;

import io.pgbaton.contracts.id.RequestId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An agent's report for operations. It is sent once the cluster has had one.
///
/// @param serverStart a value that changes whenever PostgreSQL starts
/// @param revision the last revision of the cluster's parameters that the agent processed
/// @param problem why that revision is not in effect, or null
/// @param operation the operation that was in the view when this report was made
/// @param rejection why this node cannot use the parameters of that operation, or null
/// @param raises whether a restart raises a limit, such as `max_connections`, that a standby must not have lower
/// @param lowers whether a restart lowers such a limit
public record ParameterReport(
        String serverStart,
        long revision,
        @Nullable String problem,
        RequestId operation,
        @Nullable String rejection,
        List<String> pendingRestart,
        boolean raises,
        boolean lowers) {

    public ParameterReport {
        pendingRestart = pendingRestart == null ? List.of() : List.copyOf(pendingRestart);
    }
}
