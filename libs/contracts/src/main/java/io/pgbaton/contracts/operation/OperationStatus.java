package io.pgbaton.contracts.operation;

import io.pgbaton.contracts.id.ClusterId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The progress or the plan of an operation, as returned by the failover service's API.
///
/// @param finished the number of clusters that are done or were skipped
/// @param problem why the operation failed or was refused
/// @param clusters the clusters in their order. A summary has only those that are running or have failed.
public record OperationStatus(
        Operation operation,
        String description,
        OperationControl.Status status,
        int finished,
        @Nullable String problem,
        List<ClusterProgress> clusters) {

    public OperationStatus {
        clusters = clusters == null ? List.of() : List.copyOf(clusters);
    }

    /// One cluster's current step or result. In a plan, `message` lists the steps, and the stage is `FAILED` if the
    /// cluster is not ready.
    public record ClusterProgress(ClusterId cluster, OperationTask.Stage stage, String message) {}

    public OperationStatus summary() {
        return new OperationStatus(
                operation,
                description,
                status,
                finished,
                problem,
                clusters.stream()
                        .filter(each -> each.stage() == OperationTask.Stage.RUNNING
                                || each.stage() == OperationTask.Stage.FAILED)
                        .toList());
    }
}
