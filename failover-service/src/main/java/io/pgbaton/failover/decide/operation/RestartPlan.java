package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationTask.StepKind;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.operation.OperationTask.Work;
import io.pgbaton.contracts.report.ParameterReport;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.vitals.Binaries;
import io.pgbaton.contracts.vitals.ServerVitals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Restarts the servers one at a time. A switchover restarts the primary if a standby can take over.
record RestartPlan(OperationAction.Restart restart) implements OperationPlan {

    @Override
    public boolean isRollingRestart() {
        return true;
    }

    /// A standby cannot run with a lower limit than its primary. Raised limits therefore reach the standbys first,
    /// and lowered ones need a restart of the primary before them.
    @Override
    public List<TaskStep> steps(TaskPlan task) {
        NodeId primary = task.situation().primary();
        List<TaskStep> standbys = task.checks()
                .servers()
                .filter(node -> !node.equals(primary) && needsRestart(task, node))
                .map(node -> new TaskStep(StepKind.RESTART_STANDBY, node))
                .toList();
        if (!needsRestart(task, primary)) {
            return standbys;
        }
        Optional<ParameterReport> report = task.situation().of(primary).parameters();
        boolean lowers = report.filter(ParameterReport::lowers).isPresent();
        boolean raises = report.filter(ParameterReport::raises).isPresent();
        List<TaskStep> steps = new ArrayList<>(!lowers || raises ? standbys : List.of());
        steps.add(new TaskStep(
                lowers || task.successors().candidates().isEmpty() ? StepKind.RESTART_PRIMARY : StepKind.SWITCHOVER,
                primary));
        steps.addAll(lowers ? standbys : List.of());
        return List.copyOf(steps);
    }

    private boolean needsRestart(TaskPlan task, NodeId node) {
        return !isSelective()
                || (restart.selectsPending()
                        && !task.checks().pendingRestart(node).isEmpty())
                || (restart.selectsOutdated()
                        && binaries(task, node).filter(Binaries::needRestart).isPresent());
    }

    @Override
    public boolean isRepeatable() {
        return isSelective();
    }

    private boolean isSelective() {
        return restart.selectsPending() || restart.selectsOutdated();
    }

    private static Optional<Binaries> binaries(TaskPlan task, NodeId node) {
        return task.situation().of(node).readiness().map(Readiness::vitals).map(ServerVitals::binaries);
    }

    /// A server that cannot be inspected must not count as up to date.
    private Optional<String> unknownBinaries(TaskPlan task) {
        return task.checks()
                .runningServers()
                .filter(node ->
                        restart.selectsOutdated() && binaries(task, node).isEmpty())
                .findFirst()
                .map(node -> "the agent of " + task.situation().name(node)
                        + " has not reported whether its server is outdated; check its version and its log");
    }

    @Override
    public Optional<String> obstacle(TaskPlan task) {
        TaskReadiness checks = task.checks();
        return checks.primaryProblem()
                .or(checks::missingReport)
                .or(checks::parameterProblem)
                .or(() -> unknownBinaries(task))
                .or(() -> stepObstacle(task));
    }

    /// A standby that waits for a higher limit can take over only after its own step.
    private Optional<String> stepObstacle(TaskPlan task) {
        boolean repairs = task.checks().servers().anyMatch(task.checks()::awaitsHigherLimit);
        return steps(task).stream()
                .filter(step -> !repairs || step.kind() != StepKind.SWITCHOVER)
                .flatMap(step -> task.obstacleTo(step).stream())
                .findFirst();
    }

    @Override
    public StepCheck.Verdict check(StepCheck step) {
        return step.unlessParametersFailed(() -> progressOf(step));
    }

    private static StepCheck.Verdict progressOf(StepCheck check) {
        ClusterView view = check.view();
        Work work = check.work();
        TaskStep step = check.step();
        TaskReadiness checks = check.plan().checks();
        boolean moved = !view.isPrimary(work.primary());
        if (view.member(step.node()).isEmpty()
                || (moved && (work.begun() == null || step.kind() != StepKind.SWITCHOVER))) {
            return StepCheck.CHANGED;
        }
        String start = checks.serverStart(step.node());
        if (work.begun() == null) {
            return start.isEmpty()
                    ? new StepCheck.Waiting(view.nameOf(step.node()) + " has not reported its parameters")
                    : check.begin();
        }
        if (step.kind() != StepKind.RESTART_STANDBY && !view.term().isAbove(work.term())) {
            return check.switchoverFailed();
        }
        if (!start.isEmpty() && !start.equals(work.begun())) {
            return StepCheck.unless(checks.standbyProblem(), StepCheck.Complete::new);
        }
        return step.kind() == StepKind.RESTART_STANDBY
                        && !start.isEmpty()
                        && checks.standbyProblem().isEmpty()
                ? new StepCheck.NotRestarted(step.node())
                : new StepCheck.Waiting(view.nameOf(step.node()) + " has not started");
    }
}
