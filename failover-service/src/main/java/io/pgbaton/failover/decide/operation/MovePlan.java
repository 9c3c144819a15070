package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.operation.OperationTask.StepKind;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.decide.state.SynchronousRules;
import java.util.List;
import java.util.Optional;

/// Changes where a cluster's primary may run, and switches over if it is somewhere else.
sealed interface MovePlan extends OperationPlan permits EvacuationPlan, SitePlan {

    default boolean isMisplaced(Situation situation, NodeProfile primary) {
        return false;
    }

    /// Whether `member` can be elected after the change.
    boolean remainsElectable(TaskReadiness checks, ClusterView.Member member);

    private boolean isPrimaryMisplaced(TaskPlan task) {
        return isMisplaced(
                task.situation(),
                task.checks().member(task.situation().primary()).profile());
    }

    @Override
    default List<TaskStep> steps(TaskPlan task) {
        return isPrimaryMisplaced(task) ? task.onPrimary(StepKind.SWITCHOVER) : List.of();
    }

    /// Requires a healthy primary even without a switchover, because a pending promotion could still move it.
    @Override
    default Optional<String> obstacle(TaskPlan task) {
        return task.checks()
                .primaryProblem()
                .or(() -> synchronousShortage(task.checks()))
                .or(() -> steps(task).stream().findFirst().flatMap(step -> switchoverObstacle(task, step)));
    }

    default Optional<String> switchoverObstacle(TaskPlan task, TaskStep step) {
        return task.obstacleTo(step);
    }

    /// In strict mode, commits would still wait for an excluded standby that no other can replace.
    private Optional<String> synchronousShortage(TaskReadiness checks) {
        SynchronousRules.Rule rule = checks.situation().synchronousRule();
        long remaining = checks.servers()
                .map(checks::member)
                .filter(member -> member.profile().election().priority() > 0 && remainsElectable(checks, member))
                .filter(member ->
                        checks.situation().view().tagsOf(member.node()).mayBeSynchronous())
                .count();
        return rule.mode() != SynchronousRules.Mode.STRICT || remaining > rule.minimum()
                ? Optional.empty()
                : Optional.of("too few standbys would remain for strict synchronous replication");
    }

    /// A failover that moved the primary to a suitable place completes the step too.
    @Override
    default StepCheck.Verdict check(StepCheck step) {
        if (!isPrimaryMisplaced(step.plan())) {
            return new StepCheck.Complete();
        }
        return step.work().begun() == null ? step.begin() : step.switchoverFailed();
    }

    @Override
    default boolean mustMove() {
        return true;
    }

    /// A site switch must not keep its steps, because they make the nodes of both sites voters.
    @Override
    default boolean isRepeatable() {
        return true;
    }
}
