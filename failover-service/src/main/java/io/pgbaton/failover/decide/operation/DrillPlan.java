package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.DrillResult;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.operation.OperationTask.StepKind;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.operation.OperationTask.Work;
import io.pgbaton.failover.decide.state.Situation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Switches over, runs `drill_check_command` on the new primary, and switches back.
record DrillPlan() implements OperationPlan {

    @Override
    public List<TaskStep> steps(TaskPlan task) {
        return task.onPrimary(StepKind.SWITCHOVER, StepKind.DRILL_CHECK, StepKind.SWITCH_BACK);
    }

    @Override
    public Optional<String> obstacle(TaskPlan task) {
        return task.checks().primaryProblem().or(() -> risk(task));
    }

    /// A drill is optional, so it must do no harm and must be able to return.
    private Optional<String> risk(TaskPlan task) {
        Situation situation = task.situation();
        TaskReadiness checks = task.checks();
        NodeId primary = situation.primary();
        if (situation.view().isEvacuated(primary)
                || checks.member(primary).profile().election().priority() == 0) {
            return Optional.of(
                    situation.primaryName() + " is evacuated or has priority 0, so the drill could not switch back");
        }
        if (task.successors().staysAsynchronous(primary)) {
            return Optional.of(situation.primaryName() + " has the tag nosync, so the drill could not switch back");
        }
        return checks.standbyProblem()
                .or(() -> checks.servers()
                        .filter(node -> situation.of(node).fitness().isEmpty())
                        .findFirst()
                        .map(node -> "the agent of " + situation.name(node) + " is too old for a drill"))
                .or(() -> situation
                        .fitness()
                        .emptiedTables()
                        .map(why -> why + " by a switchover; use `pgbaton standby switchover` to accept that"))
                .or(() -> situation.fitness().obstacleToRestart(primary))
                .or(() -> situation.fitness().stalledBy(primary, false))
                .or(() -> task.obstacleTo(steps(task).getFirst()));
    }

    /// The check starts as soon as the new primary accepts writes. The drill ends when all standbys are back.
    @Override
    public StepCheck.Verdict check(StepCheck step) {
        return step.unlessFailedOver(() ->
                step.step().kind().isForAgents() ? step.ofAgents(StepCheck.CheckFailed::new) : ofSwitchover(step));
    }

    private static StepCheck.Verdict ofSwitchover(StepCheck check) {
        NodeId original = check.step().node();
        boolean back = check.step().kind() == StepKind.SWITCH_BACK;
        boolean arrived = check.view().isPrimary(original) == back;
        boolean begun = check.work().begun() != null;
        if (check.view().member(original).isEmpty() || (arrived && !begun)) {
            return StepCheck.CHANGED;
        }
        if (!arrived) {
            return begun ? check.switchoverFailed() : check.begin();
        }
        return back
                ? StepCheck.unless(check.plan().checks().standbyProblem(), StepCheck.Complete::new)
                : new StepCheck.Complete();
    }

    @Override
    public ManagedState completed(TaskPlan task, ManagedState state, Work work) {
        Situation situation = task.situation();
        return state.withDrill(
                new DrillResult(situation.now().instant(), situation.name(work.primary()), work.gapMillis()));
    }

    @Override
    public String result(TaskPlan task, Work work) {
        return "switched over to " + task.situation().name(work.primary()) + " and back"
                + (work.gapMillis() == null ? "" : "; writes paused for up to " + work.gapMillis() + " ms");
    }

    @Override
    public Stream<NodeId> respondents(TaskReadiness checks) {
        return Stream.of(checks.situation().primary());
    }
}
