package io.pgbaton.contracts.operation;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// One cluster's share of an operation. Clusters start in the order of [#earliestStart], and then of `position`, which
/// counts from 0.
///
/// @param attempt the operation's attempt when this task last changed
/// @param work the remaining steps of a running task, or of one that waits for its next maintenance window
/// @param due the announced start of a task that stops a server. It only ever moves to a later time (rule P2).
/// @param changed when a cluster of the first stage completed its steps
public record OperationTask(
        Operation operation,
        int position,
        Stage stage,
        int attempt,
        String message,
        @Nullable Work work,
        @Nullable Instant due,
        @Nullable Instant changed) {

    @JsonCreator
    public OperationTask {}

    public OperationTask(
            Operation operation, int position, Stage stage, int attempt, String message, @Nullable Work work) {
        this(operation, position, stage, attempt, message, work, null, null);
    }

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
        CANCELLED,
        /// The cluster was changed in the first stage, and the other clusters wait while it is watched.
        OBSERVING;

        public boolean isFinished() {
            return this == DONE || this == SKIPPED;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// The remaining steps, and the `primary` when they were planned or the last one began.
    ///
    /// @param term the cluster's term when the last step began
    /// @param begun null until the first step has begun, and then the `serverStart` that its node had reported
    /// @param gapMillis the longest interruption of writes in a drill so far
    /// @param failure why a drill fails once it has switched back
    /// @param draining whether the standby of the first step fails its load balancer's health checks
    public record Work(
            List<TaskStep> steps,
            NodeId primary,
            Term term,
            @Nullable String begun,
            @Nullable Long gapMillis,
            @Nullable String failure,
            @Nullable Boolean draining) {

        @JsonCreator
        public Work {
            steps = List.copyOf(steps);
        }

        public Work(List<TaskStep> steps, NodeId primary, Term term, @Nullable String begun) {
            this(steps, primary, term, begun, null, null);
        }

        public Work(
                List<TaskStep> steps,
                NodeId primary,
                Term term,
                @Nullable String begun,
                @Nullable Long gapMillis,
                @Nullable String failure) {
            this(steps, primary, term, begun, gapMillis, failure, null);
        }

        public Work begin(NodeId currentPrimary, Term current, String serverStart) {
            return new Work(steps, currentPrimary, current, serverStart, gapMillis, failure, draining);
        }

        public Work withDraining(boolean drains) {
            return new Work(steps, primary, term, begun, gapMillis, failure, drains ? true : null);
        }

        public boolean drains() {
            return Boolean.TRUE.equals(draining);
        }

        /// Returns the work as it was before its first step was prepared.
        public Work suspended() {
            return new Work(steps, primary, term, null, gapMillis, failure);
        }

        public Work next() {
            return new Work(steps.subList(1, steps.size()), primary, term, null, gapMillis, failure);
        }

        public Work withGap(long millis) {
            return new Work(
                    steps, primary, term, begun, gapMillis == null ? millis : Math.max(gapMillis, millis), failure);
        }

        public Work withFailure(String why) {
            return new Work(steps, primary, term, begun, gapMillis, why);
        }
    }

    /// A step, and the node that it stops or waits for.
    public record TaskStep(StepKind kind, NodeId node) {}

    public enum StepKind {
        @JsonEnumDefaultValue
        AWAIT_PARAMETERS,
        RESTART_STANDBY,
        RESTART_PRIMARY,
        SWITCHOVER,
        /// Returns the primary role to the step's node.
        SWITCH_BACK,
        DRILL_CHECK,
        APPLY_ACCESS,
        STORE_PASSWORD,
        CHANGE_PASSWORD,
        USE_PASSWORD;

        /// Whether the agents execute the step when they read it in the view, and respond with its token.
        public boolean isForAgents() {
            return compareTo(DRILL_CHECK) >= 0;
        }

        public boolean stopsServer() {
            return this != AWAIT_PARAMETERS && !isForAgents();
        }
    }

    /// Identifies the agents' responses to the current step, or else to the validation.
    public String token() {
        return operation.id() + "." + attempt
                + (work == null ? "" : "." + work.steps().size());
    }

    public OperationTask with(Work next) {
        return new OperationTask(operation, position, stage, attempt, message, next, due, changed);
    }

    public OperationTask at(Stage nextStage, int currentAttempt, String nextMessage, @Nullable Work nextWork) {
        return new OperationTask(operation, position, nextStage, currentAttempt, nextMessage, nextWork, due, changed);
    }

    public OperationTask withDue(Instant next) {
        return new OperationTask(operation, position, stage, attempt, message, work, next, changed);
    }

    public OperationTask withChanged(Instant next) {
        return new OperationTask(operation, position, stage, attempt, message, work, due, next);
    }

    public Instant earliestStart() {
        return due == null ? operation.earliestStart() : due;
    }

    public static OperationTask enrolled(Operation operation, int position) {
        return new OperationTask(
                operation,
                position,
                operation.action().needsValidation() || operation.action() instanceof OperationAction.SetPolicy
                        ? Stage.VALIDATING
                        : Stage.WAITING,
                0,
                "",
                null);
    }
}
