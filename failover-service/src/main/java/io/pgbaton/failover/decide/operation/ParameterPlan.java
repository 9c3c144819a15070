package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.ClusterParameters;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationTask.StepKind;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.operation.OperationTask.Work;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Changes PostgreSQL parameters, and waits until the agents have applied them.
sealed interface ParameterPlan extends OperationPlan {

    record Change(OperationAction.Configure change) implements ParameterPlan {
        @Override
        public List<ClusterView> narrow(List<ClusterView> selected) {
            change.unset()
                    .forEach(name -> OperationScope.keep(
                            selected,
                            view -> view.policy()
                                    .managedState()
                                    .parameters()
                                    .values()
                                    .containsKey(name),
                            "has the managed parameter " + name));
            return selected;
        }
    }

    record Rollback(@Nullable RequestId operation) implements ParameterPlan {
        @Override
        public List<ClusterView> narrow(List<ClusterView> selected) {
            return OperationScope.keep(
                    selected,
                    view -> view.policy().managedState().parameters().history().stream()
                            .anyMatch(revision ->
                                    operation == null || revision.operation().equals(operation)),
                    "has such a change in its history");
        }
    }

    @Override
    default List<TaskStep> steps(TaskPlan task) {
        return task.onPrimary(StepKind.AWAIT_PARAMETERS);
    }

    @Override
    default Optional<String> obstacle(TaskPlan task) {
        TaskReadiness checks = task.checks();
        return checks.primaryProblem().or(checks::rejection).or(checks::missingReport);
    }

    @Override
    default StepCheck.Verdict check(StepCheck step) {
        return step.unlessParametersFailed(
                () -> StepCheck.unless(step.plan().checks().missingReport(), StepCheck.Complete::new));
    }

    @Override
    default String result(TaskPlan task, Work work) {
        return "revision " + task.situation().managed().parameters().revision() + " is applied"
                + task.checks().pendingRestarts();
    }

    @Override
    default List<String> changes(TaskPlan task) {
        ClusterParameters parameters = task.situation().managed().parameters();
        return parameters.differencesTo(parameters.after(task.operation())).stream()
                .map(Object::toString)
                .toList();
    }

    /// Unchanged parameters get a new revision if a node has a problem, so that it tries them again.
    @Override
    default boolean isUnnecessary(TaskPlan task) {
        return changes(task).isEmpty() && task.checks().parameterProblem().isEmpty();
    }
}
