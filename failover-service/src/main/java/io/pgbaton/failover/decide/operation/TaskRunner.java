package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationControl.Status;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.operation.OperationTask.Stage;
import io.pgbaton.contracts.operation.OperationTask.StepKind;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.operation.OperationTask.Work;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.failover.decide.request.FreshFacts;
import io.pgbaton.failover.decide.request.SwitchoverStart;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.OperationProgress;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Advances one cluster's task. A step and its command are written in one transaction, so another instance
/// neither repeats nor skips it (rule P3).
record TaskRunner(Situation situation, DecisionBuilder draft, OperationTask task, OperationProgress progress) {

    private static final Duration READINESS_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration NEXT_STEP_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(10);

    /// Replay can advance without ever catching up with the primary.
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofHours(6);

    /// An agent drops a restart command after a minute, and when it is restarted itself.
    private static final Duration RESEND_INTERVAL = Duration.ofSeconds(75);

    void decide() {
        switch (task.stage()) {
            case VALIDATING -> validate();
            case WAITING -> start();
            case RUNNING -> run(Objects.requireNonNull(task.work()));
            case FAILED -> retry();
            case REJECTED, DONE, SKIPPED, CANCELLED -> {}
        }
    }

    /// A cluster whose agents do not respond is checked again at its turn.
    private void validate() {
        if (progress.status() != Status.PREPARING) {
            return;
        }
        Optional<String> rejection = plan().kind().validate(plan());
        if (rejection.isPresent()) {
            store(Stage.REJECTED, rejection.get(), null);
        } else if (!task.operation().action().needsValidation()
                || checks().missingReport().or(plan().answers()::missing).isEmpty()
                || draft.hasWaited(Milestone.Kind.TASK_WAITING, READINESS_TIMEOUT)) {
            store(Stage.WAITING, "", null);
        }
    }

    private void retry() {
        if (progress.status() == Status.RUNNING
                && task.attempt() < progress.control().attempt()) {
            boolean skip = progress.control().skipFailed();
            store(skip ? Stage.SKIPPED : Stage.WAITING, skip ? "skipped after a failure: " + task.message() : "", null);
        }
    }

    private void start() {
        if (!progress.mayStart(situation.view().cluster())) {
            stopTimer();
        } else if (situation.view().wasRemoved()) {
            store(Stage.SKIPPED, "the cluster was removed", null);
        } else if (!plan().mayStopServer() || !FreshFacts.arePending(situation, draft)) {
            plan().obstacle().ifPresentOrElse(why -> await("not ready: " + why, READINESS_TIMEOUT), this::begin);
        }
    }

    private void begin() {
        if (plan().isUnnecessary()) {
            store(Stage.SKIPPED, TaskPlan.NOTHING_TO_DO, null);
            return;
        }
        draft.clear(Milestone.of(Milestone.Kind.LEASE_CHANGE_ADOPTED));
        ManagedState changed =
                situation.managed().changedBy(task.operation(), situation.now().instant());
        continueWith(
                changed,
                new Work(plan().steps(), situation.primary(), situation.view().term(), null));
    }

    private void run(Work work) {
        if (progress.status().hasEnded()) {
            store(Stage.CANCELLED, "cancelled at the step: " + task.message(), null);
            return;
        }
        if (situation.view().wasRemoved()) {
            store(Stage.SKIPPED, "the cluster was removed", null);
            return;
        }
        boolean held =
                work.begun() == null && (progress.status() == Status.PAUSED || progress.status() == Status.SCHEDULED);
        if (held && plan().kind().isRepeatable()) {
            // A running site switch makes the nodes of both sites voters.
            store(Stage.WAITING, "", null);
            return;
        }
        boolean draining = work.drains() && work.begun() == null;
        if (held) {
            stopTimer();
            if (draining) {
                drain(work, false);
            }
            return;
        }
        if (draining && !draft.hasWaited(Milestone.Kind.TASK_WAITING, drainTime())) {
            return;
        }
        if (work.begun() == null
                && work.steps().getFirst().kind().stopsServer()
                && FreshFacts.arePending(situation, draft)) {
            return;
        }
        switch (new StepCheck(plan(), work).evaluate()) {
            case StepCheck.CheckFailed(String why) ->
                continueWith(situation.managed(), work.withFailure(why).next());
            case StepCheck.Failed(String why) -> fail(why);
            case StepCheck.Ready _ when needsDrain(work) -> drain(work, true);
            case StepCheck.Waiting _ when draining && isAnotherStandbyDown(work) -> drain(work, false);
            case StepCheck.Ready(NodeId node) -> execute(work, node);
            case StepCheck.Complete _ -> continueWith(situation.managed(), work.next());
            case StepCheck.Waiting(String why) -> awaitStep(work, task.message() + " timed out: " + why);
            case StepCheck.NotRestarted(NodeId node) -> {
                await(situation.name(node) + " did not restart; see its agent's log", STEP_TIMEOUT);
                if (!draft.hasChange() && draft.hasWaited(Milestone.Kind.RESTART_SENT, RESEND_INTERVAL)) {
                    restartStandby(node);
                }
            }
        }
    }

    private Duration drainTime() {
        return situation.managed().overrides().drainTime();
    }

    private boolean needsDrain(Work work) {
        return work.steps().getFirst().kind() == StepKind.RESTART_STANDBY
                && !work.drains()
                && !drainTime().isZero();
    }

    /// The drained standby may then be the only one that can serve reads.
    private boolean isAnotherStandbyDown(Work work) {
        return checks().servers()
                .filter(node -> !node.equals(work.steps().getFirst().node())
                        && !situation.view().isPrimary(node))
                .anyMatch(node ->
                        !situation.isReporting(node) || !situation.of(node).is(NodeCondition.STREAMING));
    }

    private void drain(Work work, boolean drains) {
        store(Stage.RUNNING, task.message(), work.withDraining(drains));
    }

    /// `target` is the standby to restart, or the next primary.
    private void execute(Work work, NodeId target) {
        TaskStep step = work.steps().getFirst();
        store(
                Stage.RUNNING,
                task.message(),
                work.begin(situation.primary(), situation.view().term(), checks().serverStart(step.node())));
        draft.clear(FreshFacts.SENT);
        if (step.kind() == StepKind.RESTART_STANDBY) {
            restartStandby(target);
        } else {
            SwitchoverStart.begin(situation, draft, new Phase.Switchover(stepId(), target));
        }
    }

    private void restartStandby(NodeId node) {
        draft.mark(Milestone.of(Milestone.Kind.RESTART_SENT));
        draft.command(version -> new Decision.Serve(
                situation.view().cluster(),
                version,
                situation.view().term(),
                node,
                new Decision.Service(
                        ServiceAction.RESTART, stepId(), situation.of(node).boot())));
    }

    private RequestId stepId() {
        return new RequestId(task.operation().id() + "." + task.position() + "."
                + situation.view().version());
    }

    private void continueWith(ManagedState state, Work work) {
        if (!work.steps().isEmpty()) {
            store(state, Stage.RUNNING, plan().describe(work.steps().getFirst()), work);
        } else if (work.failure() != null) {
            fail(work.failure());
        } else {
            complete(plan().kind().completed(plan(), state, work), plan().kind().result(plan(), work));
        }
    }

    private void complete(ManagedState state, String result) {
        store(state, Stage.DONE, result, null);
        draft.emit(event(EventKind.OPERATION_APPLIED, "completed: " + result));
    }

    /// The timeout of a step that has begun counts only the time without progress.
    private void awaitStep(Work work, String failure) {
        StepKind kind = work.steps().getFirst().kind();
        // These steps of a drill wait for the user's command and for a rejoin.
        if (work.begun() == null && kind != StepKind.DRILL_CHECK && kind != StepKind.SWITCH_BACK) {
            await(failure, NEXT_STEP_TIMEOUT);
        } else if (checks().isServerProgressing()
                || (checks().isStandbyCatchingUp()
                        && !draft.hasWaited(Milestone.Kind.TASK_CATCHING_UP, CATCH_UP_TIMEOUT))) {
            stopTimer();
        } else {
            await(failure, STEP_TIMEOUT);
        }
    }

    private void await(String failure, Duration timeout) {
        if (draft.hasWaited(Milestone.Kind.TASK_WAITING, timeout)) {
            fail(failure);
        }
    }

    private void stopTimer() {
        Milestone timer = Milestone.of(Milestone.Kind.TASK_WAITING);
        if (situation.isMarked(timer)) {
            draft.clear(timer);
        }
    }

    private void fail(String why) {
        store(Stage.FAILED, why, null);
        draft.emit(event(EventKind.OPERATION_FAILED, "failed: " + why).failed());
    }

    private EventDraft event(EventKind kind, String outcome) {
        Operation operation = task.operation();
        return EventDraft.of(
                        kind,
                        "Operation " + operation.id() + " of " + operation.by() + " ("
                                + operation.action().describe() + ") " + outcome)
                .with("operation", operation.id().value());
    }

    private void store(Stage stage, String message, @Nullable Work work) {
        store(situation.managed(), stage, message, work);
    }

    private void store(ManagedState state, Stage stage, String message, @Nullable Work work) {
        OperationTask next = new OperationTask(
                task.operation(),
                task.position(),
                stage,
                progress.control().attempt(),
                PrintableText.shortened(message, 600),
                work);
        write(
                situation,
                draft,
                state.with(next, state.control()),
                "Operation " + task.operation().id() + ": " + stage.word());
    }

    static void write(Situation situation, DecisionBuilder draft, ManagedState state, String details) {
        draft.clear(Milestone.of(Milestone.Kind.TASK_WAITING));
        draft.clear(Milestone.of(Milestone.Kind.TASK_CATCHING_UP));
        draft.setPolicy(situation.view().policy().with(state));
        draft.phase(situation.view().phase(), new DecisionBuilder.Justification(Reason.OPERATION_ADVANCED, details));
    }

    private TaskPlan plan() {
        return new TaskPlan(situation, task.operation());
    }

    private TaskReadiness checks() {
        return plan().checks();
    }
}
