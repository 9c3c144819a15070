package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import java.util.List;
import java.util.Optional;

/// Refuses an action of a newer version.
record UnsupportedPlan() implements OperationPlan {

    private static final String UNSUPPORTED = "this version does not support the action";

    @Override
    public List<ClusterView> narrow(List<ClusterView> selected) {
        throw new IllegalArgumentException("The action has no \"type\" that this version supports");
    }

    @Override
    public Optional<String> obstacle(TaskPlan task) {
        return Optional.of(UNSUPPORTED);
    }

    @Override
    public StepCheck.Verdict check(StepCheck step) {
        return new StepCheck.Failed(UNSUPPORTED);
    }
}
