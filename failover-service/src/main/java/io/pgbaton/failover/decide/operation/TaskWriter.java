package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.operation.OperationTask.Stage;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.operation.OperationTask.Work;
import io.pgbaton.contracts.text.PrintableText;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Stores the changes of one cluster's task, and emits their events.
record TaskWriter(Situation situation, DecisionBuilder draft, OperationTask task, int attempt) {

    private static final int MAX_MESSAGE_LENGTH = 600;

    void store(Stage stage, String message, @Nullable Work work) {
        store(situation.managed(), stage, message, work);
    }

    void store(ManagedState state, Stage stage, String message, @Nullable Work work) {
        OperationTask next = task.at(stage, attempt, PrintableText.shortened(message, MAX_MESSAGE_LENGTH), work);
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

    /// Announces when the task is due, and lets it wait until then. `work` is the rest of an interrupted task.
    void announce(Instant due, @Nullable Work work) {
        TaskPlan plan = new TaskPlan(situation, task.operation());
        List<TaskStep> steps = work != null ? work.steps() : plan.stopsServer() ? plan.steps() : List.of();
        new TaskWriter(situation, draft, task.withDue(due), attempt)
                .store(Stage.WAITING, plan.schedule().describe(due).orElse(""), work);
        Operation operation = task.operation();
        String what = steps.isEmpty()
                ? operation.describe()
                : steps.stream().map(plan::describe).collect(Collectors.joining("; "));
        draft.emit(EventDraft.of(
                        EventKind.OPERATION_PLANNED,
                        "Planned for " + plan.schedule().format(due) + " or later: " + what + ". " + title())
                .with("operation", operation.id().value())
                .with("due", due.truncatedTo(ChronoUnit.SECONDS).toString()));
    }

    void observe(ManagedState state, String result) {
        new TaskWriter(situation, draft, task.withChanged(situation.now().instant()), attempt)
                .store(state, Stage.OBSERVING, result, null);
    }

    void complete(ManagedState state, String result, boolean firstStage) {
        if (firstStage) {
            observe(state, result);
        } else {
            store(state, Stage.DONE, result, null);
        }
        draft.emit(event(EventKind.OPERATION_APPLIED, "completed: " + result));
    }

    void skip() {
        store(Stage.SKIPPED, TaskPlan.NOTHING_TO_DO, null);
        emitIfAnnounced(EventKind.OPERATION_APPLIED, "completed: " + TaskPlan.NOTHING_TO_DO);
    }

    void cancel(String message) {
        store(Stage.CANCELLED, message, null);
        emitIfAnnounced(EventKind.OPERATION_CANCELLED, "was " + message);
    }

    void fail(String why) {
        store(Stage.FAILED, why, null);
        draft.emit(event(EventKind.OPERATION_FAILED, "failed: " + why).failed());
    }

    /// Fails the task once it has waited for `timeout` in its current state.
    void await(String failure, Duration timeout) {
        if (draft.hasWaited(Milestone.Kind.TASK_WAITING, timeout)) {
            fail(failure);
        }
    }

    void stopTimer() {
        Milestone timer = Milestone.of(Milestone.Kind.TASK_WAITING);
        if (situation.isMarked(timer)) {
            draft.clear(timer);
        }
    }

    private void emitIfAnnounced(EventKind kind, String outcome) {
        if (task.due() != null) {
            draft.emit(event(kind, outcome));
        }
    }

    private EventDraft event(EventKind kind, String outcome) {
        return EventDraft.of(kind, title() + " " + outcome)
                .with("operation", task.operation().id().value());
    }

    private String title() {
        Operation operation = task.operation();
        return "Operation " + operation.id() + " of " + operation.by() + " (" + operation.describe() + ")";
    }
}
