package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.operation.OperationControl;
import java.util.Set;

/// The state of an operation according to the views that this instance has read.
///
/// @param enrolled whether every cluster has its task
/// @param blocked whether a cluster has rejected the input or has failed in the current attempt
/// @param window the first `parallel` clusters that have not finished. Only these may run (rule P2).
public record OperationProgress(
        OperationControl control, boolean enrolled, boolean validating, boolean blocked, Set<ClusterId> window) {

    public OperationControl.Status status() {
        return control.status();
    }

    public boolean mayStart(ClusterId cluster) {
        return status() == OperationControl.Status.RUNNING && enrolled && !blocked && window.contains(cluster);
    }
}
