package io.pgbaton.contracts.operation;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// One cluster's share of an operation. Clusters start in the order of `position`, which counts from 0.
///
/// @param attempt the operation's attempt when this task last changed
/// @param work the remaining steps of a running task
public record OperationTask(
        Operation operation,
        int position,
        Stage stage,
        int attempt,
        String message,
        @Nullable Work work) {

    public enum Stage {
        /// The agents are validating the parameters.
        VALIDATING,
        REJECTED,
        WAITING,
        RUNNING,
        @JsonEnumDefaultValue
        FAILED,
        DONE,
        SKIPPED,
        CANCELLED;

        public boolean isFinished() {
            return this == DONE || this == SKIPPED;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// The remaining steps, which were planned for `primary`.
    ///
    /// @param term the cluster's term when the last step began
    /// @param begun null until the first step has begun, and then the `serverStart` that its node had reported
    public record Work(
            List<TaskStep> steps,
            NodeId primary,
            Term term,
            @Nullable String begun) {

        public Work {
            steps = List.copyOf(steps);
        }
    }

    /// A step, and the node that it stops or waits for.
    public record TaskStep(StepKind kind, NodeId node) {}

    public enum StepKind {
        @JsonEnumDefaultValue
        AWAIT_PARAMETERS,
        RESTART_STANDBY,
        RESTART_PRIMARY,
        SWITCHOVER
    }

    public static OperationTask enrolled(Operation operation, int position) {
        return new OperationTask(
                operation,
                position,
                operation.action().changesParameters() || operation.action() instanceof OperationAction.SetPolicy
                        ? Stage.VALIDATING
                        : Stage.WAITING,
                0,
                "",
                null);
    }
}
