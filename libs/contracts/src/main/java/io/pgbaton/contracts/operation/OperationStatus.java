package io.pgbaton.contracts.operation;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.pgbaton.contracts.id.ClusterId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The progress or the plan of an operation, as returned by the failover service's API.
///
/// @param finished the number of clusters that are done or were skipped
/// @param problem why the operation failed or was refused
/// @param clusters the clusters in their order. A summary has only those that are running, are being observed or
///     have failed, and the one that is due next.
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
    ///
    /// @param lines the parts of a plan's `message`; older services omit them
    /// @param warnings those of the `lines` that are warnings, without their prefix
    /// @param due the earliest start of a cluster that is waiting to stop a server
    public record ClusterProgress(
            ClusterId cluster,
            OperationTask.Stage stage,
            String message,
            List<String> lines,
            List<String> warnings,
            @Nullable Instant due) {

        @JsonCreator
        public ClusterProgress {
            lines = lines == null ? List.of() : List.copyOf(lines);
            warnings = warnings == null ? List.of() : List.copyOf(warnings);
        }

        public ClusterProgress(
                ClusterId cluster,
                OperationTask.Stage stage,
                String message,
                List<String> lines,
                List<String> warnings) {
            this(cluster, stage, message, lines, warnings, null);
        }

        public ClusterProgress(ClusterId cluster, OperationTask.Stage stage, String message) {
            this(cluster, stage, message, List.of(), List.of());
        }

        /// Appends a line to a plan, and sets its stage.
        public ClusterProgress with(OperationTask.Stage next, String line) {
            List<String> all = new ArrayList<>(lines.isEmpty() && !message.isEmpty() ? List.of(message) : lines);
            all.add(line);
            return new ClusterProgress(cluster, next, String.join("; ", all), all, warnings, due);
        }

        public ClusterProgress withWarning(String warning) {
            ClusterProgress longer = with(stage, "warning: " + warning);
            return new ClusterProgress(
                    cluster,
                    stage,
                    longer.message,
                    longer.lines,
                    Stream.concat(warnings.stream(), Stream.of(warning)).toList(),
                    due);
        }

        public ClusterProgress withDue(@Nullable Instant next) {
            return new ClusterProgress(cluster, stage, message, lines, warnings, next);
        }
    }

    public OperationStatus summary() {
        Optional<ClusterProgress> next = clusters.stream()
                .filter(each -> each.due() != null && !each.message().isEmpty())
                .min(Comparator.comparing(each -> Objects.requireNonNull(each.due())));
        return new OperationStatus(
                operation,
                description,
                status,
                finished,
                problem,
                clusters.stream()
                        .filter(each -> each.stage() == OperationTask.Stage.RUNNING
                                || each.stage() == OperationTask.Stage.OBSERVING
                                || each.stage() == OperationTask.Stage.FAILED
                                || next.filter(each::equals).isPresent())
                        .toList());
    }
}
