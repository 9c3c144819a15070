package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.operation.OperationTask.Work;
import io.pgbaton.contracts.operation.Place;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The rules of one kind of operation: which clusters it applies to, which steps it takes, and when they are complete.
sealed interface OperationPlan
        permits ParameterPlan,
                AccessPlan,
                PasswordPlan,
                PolicyPlan,
                RestartPlan,
                MovePlan,
                EvacuationPlan.Restore,
                DrillPlan,
                UnsupportedPlan {

    static OperationPlan of(OperationAction action) {
        return switch (action) {
            case OperationAction.Configure change -> new ParameterPlan.Change(change);
            case OperationAction.Rollback rollback -> new ParameterPlan.Rollback(rollback.operation());
            case OperationAction.SetAccess _ -> new AccessPlan.Change();
            case OperationAction.RollbackAccess rollback -> new AccessPlan.Rollback(rollback.operation());
            case OperationAction.RotatePasswords _ -> new PasswordPlan();
            case OperationAction.SetPolicy change -> new PolicyPlan(change);
            case OperationAction.Restart restart -> new RestartPlan(restart);
            case OperationAction.Evacuate(Place place) -> new EvacuationPlan(place);
            case OperationAction.Restore restore -> new EvacuationPlan.Restore(restore.place());
            case OperationAction.DefineSite(List<String> locations) -> new SitePlan.Define(locations);
            case OperationAction.SwitchSite(String location) -> new SitePlan.Switch(location);
            case OperationAction.Drill _ -> new DrillPlan();
            case OperationAction.Unsupported _ -> new UnsupportedPlan();
        };
    }

    /// Omits the clusters that the action does not apply to. Bad input throws [IllegalArgumentException].
    default List<ClusterView> narrow(List<ClusterView> selected) {
        return selected;
    }

    /// Returns why the cluster rejects the input, before any cluster is changed.
    default Optional<String> validate(TaskPlan task) {
        return task.checks().rejection().or(task.answers()::problem);
    }

    /// Returns the steps that the cluster needs in its current state.
    default List<TaskStep> steps(TaskPlan task) {
        return List.of();
    }

    /// Returns why the cluster is not ready to start.
    Optional<String> obstacle(TaskPlan task);

    /// Evaluates the current step, while the cluster has a healthy primary.
    default StepCheck.Verdict check(StepCheck step) {
        return step.unlessFailedOver(() -> step.ofAgents(StepCheck.Failed::new));
    }

    default String result(TaskPlan task, Work work) {
        return "the primary is " + task.situation().primaryName()
                + task.checks().pendingRestarts();
    }

    /// Returns the managed state after the last step.
    default ManagedState completed(TaskPlan task, ManagedState state, Work work) {
        return state;
    }

    /// Lists the changes that a dry run shows instead of the steps.
    default List<String> changes(TaskPlan task) {
        return List.of();
    }

    default boolean isUnnecessary(TaskPlan task) {
        ManagedState managed = task.situation().managed();
        return steps(task).isEmpty()
                && managed.changedBy(task.operation(), task.situation().now().instant())
                        .equals(managed);
    }

    /// Returns the nodes whose agents validate the action or execute its steps.
    default Stream<NodeId> respondents(TaskReadiness checks) {
        return Stream.empty();
    }

    /// Whether the purpose of the steps is to restart servers, so that a switchover is only a means.
    default boolean isRollingRestart() {
        return false;
    }

    /// Whether the purpose of a switchover is to move the primary. Only then may it lose logical slots, or promote a
    /// node with `failover = manual`.
    default boolean mustMove() {
        return false;
    }

    /// Whether a switchover may promote `member`, as far as its place is concerned.
    default boolean allowsSuccessor(ClusterView view, ClusterView.Member member) {
        return !view.isAtStandbySite(member.node());
    }

    /// Whether a new plan omits the steps that are complete. An interrupted task is then planned again, and
    /// otherwise keeps its remaining steps.
    default boolean isRepeatable() {
        return false;
    }
}
