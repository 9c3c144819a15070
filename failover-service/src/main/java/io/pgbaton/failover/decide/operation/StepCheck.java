package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.OperationTask.StepKind;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.operation.OperationTask.Work;
import java.util.Optional;
import java.util.function.Supplier;

/// Evaluates the current step of a running task from the view and the nodes' reports.
record StepCheck(TaskPlan plan, Work work) {

    private static final String CHANGED = "the primary or the members changed during the operation";

    sealed interface Verdict {}

    /// The step can begin, with `node` as the standby to restart or as the next primary.
    record Ready(NodeId node) implements Verdict {}

    record Waiting(String why) implements Verdict {}

    /// The standby is still running as it was when the command was sent.
    record NotRestarted(NodeId node) implements Verdict {}

    record Complete() implements Verdict {}

    record Failed(String why) implements Verdict {}

    /// The check of a drill has failed. The drill still switches back.
    record CheckFailed(String why) implements Verdict {}

    Verdict evaluate() {
        TaskReadiness checks = plan.checks();
        TaskStep step = work.steps().getFirst();
        Optional<String> unsettled = checks.primaryProblem();
        if (unsettled.isPresent()) {
            return view().phase() instanceof Phase.Halted
                    ? new Failed("the cluster is halted")
                    : new Waiting(unsettled.get());
        }
        if (!plan.isRestart() && !plan.isDrill() && step.kind() == StepKind.SWITCHOVER) {
            return ofMove(step);
        }
        // The change itself may have caused the failover, and must then not reach more clusters.
        if (view().policy()
                .failedOver()
                .filter(last -> last.term().isAbove(work.term()))
                .isPresent()) {
            return new Failed("the cluster failed over during the operation");
        }
        if (step.kind().isForAgents()) {
            return ofAgents();
        }
        if (plan.isDrill()) {
            return ofDrill(step);
        }
        return checks.parameterProblem()
                .<Verdict>map(Failed::new)
                .orElseGet(() -> step.kind() == StepKind.AWAIT_PARAMETERS
                        ? unless(checks.missingReport(), Complete::new)
                        : ofRestart(step));
    }

    private Verdict ofAgents() {
        return plan.answers()
                .problem()
                .<Verdict>map(why -> plan.isDrill() ? new CheckFailed(why) : new Failed(why))
                .orElseGet(() -> unless(plan.answers().missing(), Complete::new));
    }

    /// The check starts as soon as the new primary accepts writes. The drill ends when all standbys are back.
    private Verdict ofDrill(TaskStep step) {
        boolean back = step.kind() == StepKind.SWITCH_BACK;
        if (view().member(step.node()).isEmpty() || (work.begun() == null && view().isPrimary(step.node()) == back)) {
            return new Failed(CHANGED);
        }
        if (work.begun() == null) {
            return begin(step);
        }
        if (view().isPrimary(step.node()) != back) {
            return switchoverFailed();
        }
        return back ? unless(plan.checks().standbyProblem(), Complete::new) : new Complete();
    }

    /// A failover that moved the primary to a suitable place completes the step too.
    private Verdict ofMove(TaskStep step) {
        if (!plan.isPrimaryMisplaced()) {
            return new Complete();
        }
        return work.begun() == null ? begin(step) : switchoverFailed();
    }

    private Verdict ofRestart(TaskStep step) {
        boolean moved = !view().isPrimary(work.primary());
        if (view().member(step.node()).isEmpty()
                || (moved && (work.begun() == null || step.kind() != StepKind.SWITCHOVER))) {
            return new Failed(CHANGED);
        }
        String start = plan.checks().serverStart(step.node());
        if (work.begun() == null) {
            return start.isEmpty()
                    ? new Waiting(view().nameOf(step.node()) + " has not reported its parameters")
                    : begin(step);
        }
        if (step.kind() != StepKind.RESTART_STANDBY && !view().term().isAbove(work.term())) {
            return switchoverFailed();
        }
        if (!start.isEmpty() && !start.equals(work.begun())) {
            return unless(plan.checks().standbyProblem(), Complete::new);
        }
        return step.kind() == StepKind.RESTART_STANDBY
                        && !start.isEmpty()
                        && plan.checks().standbyProblem().isEmpty()
                ? new NotRestarted(step.node())
                : new Waiting(view().nameOf(step.node()) + " has not started");
    }

    private Verdict begin(TaskStep step) {
        return unless(
                plan.obstacleTo(step),
                () -> new Ready(
                        step.kind() == StepKind.SWITCHOVER
                                ? plan.successors().best().orElseThrow()
                                : step.node()));
    }

    private Verdict switchoverFailed() {
        return new Failed("the switchover failed; see `pgbaton cluster event " + view().cluster() + "`");
    }

    private static Verdict unless(Optional<String> obstacle, Supplier<Verdict> verdict) {
        return obstacle.<Verdict>map(Waiting::new).orElseGet(verdict);
    }

    private ClusterView view() {
        return plan.situation().view();
    }
}
