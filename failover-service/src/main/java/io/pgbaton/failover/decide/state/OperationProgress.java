package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.operation.OperationControl;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The state of an operation according to the views that this instance has read.
///
/// @param enrolled whether every cluster has its task
/// @param blocked whether a cluster has rejected the input or has failed in the current attempt
/// @param finished whether every known task is done or was skipped
/// @param window the first unfinished clusters, in the order of their start. Only these may run (rule P2).
/// @param firstStage whether other clusters wait for the first stage (rule P9)
/// @param observedUntil the end of that wait, once all clusters of the first stage have been changed
public record OperationProgress(
        OperationControl control,
        boolean enrolled,
        boolean validating,
        boolean blocked,
        boolean finished,
        Set<ClusterId> window,
        boolean firstStage,
        @Nullable Instant observedUntil) {

    public OperationControl.Status status() {
        return control.status();
    }

    public boolean mayStart(ClusterId cluster) {
        return status() == OperationControl.Status.RUNNING && enrolled && !blocked && window.contains(cluster);
    }
}
