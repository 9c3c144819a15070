package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationControl.Status;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.failover.decide.request.FreshFacts;
import io.pgbaton.failover.decide.request.OperationRequests;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.OperationIndex;
import io.pgbaton.failover.decide.state.OperationProgress;
import io.pgbaton.failover.decide.state.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/// Enrolls a cluster in an operation and advances its task. In the first cluster, it also maintains the status
/// of the whole operation (rule P1).
public record OperationCoordinator(Situation situation, DecisionBuilder draft) {

    private static final Duration PREPARATION_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration ORPHAN_TIMEOUT = Duration.ofMinutes(10);

    /// After a longer outage, the maintenance window may be over.
    private static final Duration MAX_START_DELAY = Duration.ofMinutes(5);

    /// A change of primary that takes longer is stuck, and must not hold up the other clusters.
    private static final Duration YIELD_LIMIT = Duration.ofSeconds(10);

    public void decide() {
        if (draft.hasChange() || situation.view().version() == 0) {
            return;
        }
        OperationIndex operations = situation.operations();
        Optional<OperationTask> invitation = operations
                .invitationFor(situation.view().cluster())
                .filter(_ -> operations.conflict(situation.view()).isEmpty());
        OperationTask task = situation.managed().task();
        if ((task == null && invitation.isEmpty()) || isChangingPrimary()) {
            return;
        }
        if (invitation.isPresent()) {
            draft.clear(FreshFacts.SENT);
            TaskWriter.write(
                    situation,
                    draft,
                    situation.managed().with(invitation.get(), null),
                    "Reserved for operation " + invitation.get().operation().id());
        } else if (task != null) {
            operations
                    .progress(task.operation().id())
                    .ifPresentOrElse(progress -> advance(task, progress), () -> failIfOrphaned(task));
        }
    }

    private boolean isChangingPrimary() {
        return switch (situation.view().phase()) {
            case Phase.Steady _ -> situation.lease() instanceof LeaseStatus.Unproven;
            case Phase.Stopping _, Phase.Freezing _, Phase.Promoting _ -> !situation.phaseLasted(YIELD_LIMIT);
            case Phase.Halted _, Phase.Unregistered _ -> false;
        };
    }

    private void advance(OperationTask task, OperationProgress progress) {
        Status next =
                situation.managed().control() == null ? progress.status() : nextStatus(task.operation(), progress);
        if (next == progress.status()) {
            new TaskRunner(situation, draft, task, progress).decide();
        } else {
            new OperationRequests(situation)
                    .store(draft, task, progress.control().with(next), null);
        }
    }

    private Status statusByTime(Operation operation) {
        Instant now = situation.now().instant();
        Instant start = Objects.requireNonNullElse(operation.at(), now);
        if (now.isBefore(start)) {
            return Status.SCHEDULED;
        }
        return now.isAfter(start.plus(MAX_START_DELAY)) ? Status.PAUSED : Status.RUNNING;
    }

    /// Ends a running task whose first cluster was lost with Kafka's data.
    private void failIfOrphaned(OperationTask task) {
        if (task.work() != null && draft.hasWaited(Milestone.Kind.TASK_WAITING, ORPHAN_TIMEOUT)) {
            String why = "the status of operation " + task.operation().id() + " is unknown";
            OperationTask failed = task.at(OperationTask.Stage.FAILED, task.attempt(), why, null);
            TaskWriter.write(situation, draft, situation.managed().with(failed, null), why);
        }
    }

    private Status nextStatus(Operation operation, OperationProgress progress) {
        Status started = statusByTime(operation);
        return switch (progress.status()) {
            case PREPARING -> {
                if (progress.enrolled() && !progress.validating() && !progress.blocked()) {
                    yield started;
                }
                yield progress.blocked() || draft.hasWaited(Milestone.Kind.OPERATION_PREPARING, PREPARATION_TIMEOUT)
                        ? Status.REFUSED
                        : Status.PREPARING;
            }
            case SCHEDULED -> started;
            case RUNNING -> {
                if (progress.blocked()) {
                    yield Status.FAILED;
                }
                yield progress.enrolled() && progress.finished() ? Status.DONE : Status.RUNNING;
            }
            case PAUSED, FAILED, DONE, CANCELLED, REFUSED -> progress.status();
        };
    }
}
