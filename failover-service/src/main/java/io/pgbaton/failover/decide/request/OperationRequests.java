package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationControl;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Handles the requests that start and control an operation, in the operation's first cluster.
public record OperationRequests(Situation situation) {

    Feasibility check(Request.StartOperation wish) {
        if (situation.view().primary().isEmpty()) {
            return Feasibility.refused("the cluster has no primary yet; register one first");
        }
        if (situation.operations().ids().contains(wish.operation().id())) {
            return Feasibility.refused("operation " + wish.operation().id() + " already exists");
        }
        return situation
                .operations()
                .conflict(situation.view())
                .map(Feasibility::refused)
                .orElseGet(() -> Feasibility.possible(wish.operation().action().describe()));
    }

    Feasibility check(Request.ControlOperation wish) {
        OperationTask task = situation.managed().task();
        OperationControl control = situation.managed().control();
        String action = wish.signal().word() + " operation " + wish.operation().id();
        if (task == null
                || control == null
                || !task.operation().id().equals(wish.operation().id())) {
            return Feasibility.refused("cannot " + action + ", because it has ended");
        }
        if (control.after(wish.signal()).isPresent()) {
            return Feasibility.possible(action);
        }
        String why = "cannot " + action + ", because its status is "
                + control.status().word();
        return control.status() == OperationControl.Status.PREPARING
                ? Feasibility.notYet(why)
                : Feasibility.refused(why);
    }

    void start(DecisionBuilder draft, Request request, Request.StartOperation wish) {
        draft.clear(Milestone.of(Milestone.Kind.TASK_WAITING));
        store(
                draft,
                OperationTask.enrolled(wish.operation(), 0),
                new OperationControl(OperationControl.Status.PREPARING, 0, false),
                request.id());
    }

    void control(DecisionBuilder draft, Request request, Request.ControlOperation wish) {
        OperationTask task = Objects.requireNonNull(situation.managed().task());
        OperationControl next = Objects.requireNonNull(situation.managed().control())
                .after(wish.signal())
                .orElseThrow();
        Instant start = task.operation().at();
        boolean overdue = next.status() == OperationControl.Status.SCHEDULED
                && start != null
                && start.isBefore(situation.now().instant());
        store(draft, task, overdue ? next.with(OperationControl.Status.RUNNING) : next, request.id());
    }

    /// Stores and reports a new status. `request` is the request that this completes, if any.
    public void store(
            DecisionBuilder draft, OperationTask task, OperationControl control, @Nullable RequestId request) {
        Operation operation = task.operation();
        String details = "Operation " + operation.id() + " (" + operation.describe() + "): "
                + control.status().word();
        draft.clear(Milestone.of(Milestone.Kind.OPERATION_PREPARING));
        draft.setPolicy(situation.view().policy().with(situation.managed().with(task, control)));
        draft.phase(situation.view().phase(), new DecisionBuilder.Justification(Reason.OPERATION_ADVANCED, details));
        draft.emit(EventDraft.of(EventKind.OPERATION_CHANGED, details)
                .with("operation", operation.id().value())
                .with("operation_status", control.status().word())
                .forRequest(request));
    }
}
