package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.operation.OperationControl.Status;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.operation.OperationTask.Stage;
import io.pgbaton.contracts.operation.OperationTask.StepKind;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.operation.OperationTask.Work;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.decide.request.FreshFacts;
import io.pgbaton.failover.decide.request.SwitchoverStart;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.OperationProgress;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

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
        try {
            switch (task.stage()) {
                case VALIDATING -> validate();
                case WAITING -> start();
                case RUNNING -> run(Objects.requireNonNull(task.work()));
                case OBSERVING -> new FirstStageWatch(plan(), writer(), progress).decide();
                case FAILED -> retry();
                case REJECTED, DONE, SKIPPED, CANCELLED -> {}
            }
        } catch (DateTimeException e) {
            writer().fail("the maintenance window cannot be used: " + e.getMessage());
        }
    }

    /// A cluster whose agents do not respond is checked again at its turn.
    private void validate() {
        if (progress.status() != Status.PREPARING) {
            return;
        }
        Optional<String> rejection = plan().kind().validate(plan());
        if (rejection.isPresent()) {
            writer().store(Stage.REJECTED, rejection.get(), null);
        } else if (!task.operation().action().needsValidation()
                || checks().missingReport().or(plan().answers()::missing).isEmpty()
                || draft.hasWaited(Milestone.Kind.TASK_WAITING, READINESS_TIMEOUT)) {
            writer().store(Stage.WAITING, "", null);
        }
    }

    private void retry() {
        if (progress.status() != Status.RUNNING
                || task.attempt() >= progress.control().attempt()) {
            return;
        }
        if (progress.control().skipFailed()) {
            writer().store(Stage.SKIPPED, "skipped after a failure: " + task.message(), null);
        } else if (task.changed() != null) {
            writer().observe(situation.managed(), "changed in the first stage");
        } else {
            writer().store(Stage.WAITING, "", null);
        }
    }

    private void start() {
        Work rest = task.work();
        if (progress.status().hasEnded() && task.due() != null) {
            writer().cancel(rest == null ? "cancelled while it was waiting" : "cancelled before its remaining steps");
        } else if (needsAnnouncement()) {
            writer().announce(plan().schedule().due(), rest);
        } else if (!progress.mayStart(situation.view().cluster())
                || (task.due() != null && situation.now().instant().isBefore(task.due()))) {
            writer().stopTimer();
        } else if (situation.view().wasRemoved()) {
            writer().store(Stage.SKIPPED, "the cluster was removed", null);
        } else if (rest != null) {
            continueWith(situation.managed(), rest);
        } else if (!plan().mayStopServer() || !FreshFacts.arePending(situation, draft)) {
            plan().obstacle()
                    .ifPresentOrElse(why -> writer().await("not ready: " + why, READINESS_TIMEOUT), this::begin);
        }
    }

    /// A task that stops a server is announced before it starts, and again whenever it misses a window.
    private boolean needsAnnouncement() {
        return (progress.status() == Status.RUNNING || progress.status() == Status.SCHEDULED)
                && !situation.view().wasRemoved()
                && (task.due() == null
                        ? plan().stopsServer()
                        : plan().schedule().due().isAfter(task.due()));
    }

    private void begin() {
        if (plan().isUnnecessary()) {
            writer().skip();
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
            writer().cancel("cancelled at the step: " + task.message());
            return;
        }
        if (situation.view().wasRemoved()) {
            writer().store(Stage.SKIPPED, "the cluster was removed", null);
            return;
        }
        boolean aboutToStop =
                work.begun() == null && work.steps().getFirst().kind().stopsServer();
        // After a failed check, a drill must not leave the clients on that primary.
        if (aboutToStop && work.failure() == null && !plan().schedule().isOpen()) {
            postpone(work);
            return;
        }
        boolean held =
                work.begun() == null && (progress.status() == Status.PAUSED || progress.status() == Status.SCHEDULED);
        if (held && plan().kind().isRepeatable()) {
            writer().store(Stage.WAITING, "", null);
            return;
        }
        boolean draining = work.drains() && work.begun() == null;
        if (held) {
            writer().stopTimer();
            if (draining) {
                drain(work, false);
            }
            return;
        }
        if (draining && !draft.hasWaited(Milestone.Kind.TASK_WAITING, drainTime())) {
            return;
        }
        if (aboutToStop && FreshFacts.arePending(situation, draft)) {
            return;
        }
        switch (new StepCheck(plan(), work).evaluate()) {
            case StepCheck.CheckFailed(String why) ->
                continueWith(situation.managed(), work.withFailure(why).next());
            case StepCheck.Failed(String why) -> writer().fail(why);
            case StepCheck.Ready _ when needsDrain(work) -> drain(work, true);
            case StepCheck.Waiting _ when draining && isAnotherStandbyDown(work) -> drain(work, false);
            case StepCheck.Ready(NodeId node) -> execute(work, node);
            case StepCheck.Complete _ -> continueWith(situation.managed(), work.next());
            case StepCheck.Waiting(String why) -> awaitStep(work, task.message() + " timed out: " + why);
            case StepCheck.NotRestarted(NodeId node) -> {
                writer().await(situation.name(node) + " did not restart; see its agent's log", STEP_TIMEOUT);
                if (!draft.hasChange() && draft.hasWaited(Milestone.Kind.RESTART_SENT, RESEND_INTERVAL)) {
                    resend(work, node);
                }
            }
        }
    }

    private void resend(Work work, NodeId standby) {
        if (plan().schedule().isOpen()) {
            restartStandby(standby);
        } else {
            postpone(work);
        }
    }

    /// Between two steps, all servers are running, so the cluster can wait for its next window (rule P8).
    private void postpone(Work work) {
        writer().announce(plan().schedule().due(), plan().kind().isRepeatable() ? null : work.suspended());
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
        writer().store(Stage.RUNNING, task.message(), work.withDraining(drains));
    }

    /// `target` is the standby to restart, or the next primary.
    private void execute(Work work, NodeId target) {
        TaskStep step = work.steps().getFirst();
        writer().store(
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
            writer().store(state, Stage.RUNNING, plan().describe(work.steps().getFirst()), work);
        } else if (work.failure() != null) {
            writer().fail(work.failure());
        } else {
            writer().complete(
                            plan().kind().completed(plan(), state, work),
                            plan().kind().result(plan(), work),
                            progress.firstStage());
        }
    }

    /// The timeout of a step that has begun counts only the time without progress.
    private void awaitStep(Work work, String failure) {
        StepKind kind = work.steps().getFirst().kind();
        // These steps of a drill wait for the user's command and for a rejoin.
        if (work.begun() == null && kind != StepKind.DRILL_CHECK && kind != StepKind.SWITCH_BACK) {
            writer().await(failure, NEXT_STEP_TIMEOUT);
        } else if (checks().isServerProgressing()
                || (checks().isStandbyCatchingUp()
                        && !draft.hasWaited(Milestone.Kind.TASK_CATCHING_UP, CATCH_UP_TIMEOUT))) {
            writer().stopTimer();
        } else {
            writer().await(failure, STEP_TIMEOUT);
        }
    }

    private TaskWriter writer() {
        return new TaskWriter(situation, draft, task, progress.control().attempt());
    }

    private TaskPlan plan() {
        return new TaskPlan(situation, task.operation());
    }

    private TaskReadiness checks() {
        return plan().checks();
    }
}
