package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.OperationTask.StepKind;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.operation.OperationTask.Work;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Gives the agents' database roles a new password. Every server must take part, or it would be locked out.
record PasswordPlan() implements OperationPlan {

    @Override
    public List<TaskStep> steps(TaskPlan task) {
        return task.onPrimary(StepKind.STORE_PASSWORD, StepKind.CHANGE_PASSWORD, StepKind.USE_PASSWORD);
    }

    @Override
    public Optional<String> obstacle(TaskPlan task) {
        return task.answers().obstacle();
    }

    @Override
    public String result(TaskPlan task, Work work) {
        return "the agents use the new password";
    }

    @Override
    public Stream<NodeId> respondents(TaskReadiness checks) {
        return checks.servers();
    }
}
