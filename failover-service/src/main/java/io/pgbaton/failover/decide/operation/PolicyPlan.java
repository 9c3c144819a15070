package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationTask.Work;
import io.pgbaton.contracts.policy.MaintenanceWindow;
import io.pgbaton.contracts.policy.PolicyOverrides;
import java.time.DateTimeException;
import java.util.List;
import java.util.Optional;

/// Stores a change of the cluster's policy, which needs no step.
record PolicyPlan(OperationAction.SetPolicy change) implements OperationPlan {

    @Override
    public List<ClusterView> narrow(List<ClusterView> selected) {
        try {
            var _ = new PolicyOverrides(change.set(), null).maintenanceWindow().map(MaintenanceWindow::zoneId);
            return selected;
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("maintenance_window is invalid: " + e.getMessage(), e);
        }
    }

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
