package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationTask.Work;
import java.util.Optional;

/// Stores a change of the cluster's policy, which needs no step.
record PolicyPlan(OperationAction.SetPolicy change) implements OperationPlan {

    @Override
    public Optional<String> validate(TaskPlan task) {
        return new PolicyChangeCheck(task.situation(), change).rejection();
    }

    @Override
    public Optional<String> obstacle(TaskPlan task) {
        return task.checks().primaryProblem().or(() -> validate(task));
    }

    @Override
    public String result(TaskPlan task, Work work) {
        return "the policy is stored";
    }
}
