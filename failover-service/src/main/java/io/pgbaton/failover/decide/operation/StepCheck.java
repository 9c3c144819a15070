package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.OperationTask.StepKind;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.operation.OperationTask.Work;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Evaluates the current step of a running task from the view and the nodes' reports.
record StepCheck(TaskPlan plan, Work work) {

    static final Verdict CHANGED = new Failed("the primary or the members changed during the operation");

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
        Optional<String> unsettled = plan.checks().primaryProblem();
        if (unsettled.isPresent()) {
            return view().phase() instanceof Phase.Halted
                    ? new Failed("the cluster is halted")
                    : new Waiting(unsettled.get());
        }
        return plan.kind().check(this);
    }

    TaskStep step() {
        return work.steps().getFirst();
    }

    /// The change itself may have caused the failover, and must then not reach more clusters.
    Verdict unlessFailedOver(Supplier<Verdict> verdict) {
        return view().policy()
                        .failedOver()
                        .filter(last -> last.term().isAbove(work.term()))
                        .isPresent()
                ? new Failed("the cluster failed over during the operation")
                : verdict.get();
    }

    /// Also fails after a failover.
    Verdict unlessParametersFailed(Supplier<Verdict> verdict) {
        return unlessFailedOver(
                () -> plan.checks().parameterProblem().<Verdict>map(Failed::new).orElseGet(verdict));
    }

    /// Evaluates a step that the agents execute. `failure` receives the problem that one of them reports.
    Verdict ofAgents(Function<String, Verdict> failure) {
        return plan.answers()
                .problem()
                .map(failure)
                .orElseGet(() -> unless(plan.answers().missing(), Complete::new));
    }

    Verdict begin() {
        return unless(
                plan.obstacleTo(step()),
                () -> new Ready(
                        step().kind() == StepKind.SWITCHOVER
                                ? plan.successors().best().orElseThrow()
                                : step().node()));
    }

    Verdict switchoverFailed() {
        return new Failed("the switchover failed; see `pgbaton cluster event " + view().cluster() + "`");
    }

    static Verdict unless(Optional<String> obstacle, Supplier<Verdict> verdict) {
        return obstacle.<Verdict>map(Waiting::new).orElseGet(verdict);
    }

    ClusterView view() {
        return plan.situation().view();
    }
}
