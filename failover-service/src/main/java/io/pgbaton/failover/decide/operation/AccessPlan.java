package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.ClientAccess;
import io.pgbaton.contracts.operation.OperationTask.StepKind;
import io.pgbaton.contracts.operation.OperationTask.TaskStep;
import io.pgbaton.contracts.operation.OperationTask.Work;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Changes the managed rules of `pg_hba.conf` and `pg_ident.conf` on every running server.
sealed interface AccessPlan extends OperationPlan {

    record Change() implements AccessPlan {}

    record Rollback(@Nullable RequestId operation) implements AccessPlan {
        @Override
        public List<ClusterView> narrow(List<ClusterView> selected) {
            return OperationScope.keep(
                    selected,
                    view -> view.policy().managedState().clientAccess().history().reversed().stream()
                            .limit(1)
                            .anyMatch(latest ->
                                    operation == null || latest.operation().equals(operation)),
                    "has such a change as its latest revision");
        }
    }

    @Override
    default List<TaskStep> steps(TaskPlan task) {
        return task.onPrimary(StepKind.APPLY_ACCESS);
    }

    @Override
    default Optional<String> obstacle(TaskPlan task) {
        return task.answers().obstacle();
    }

    @Override
    default String result(TaskPlan task, Work work) {
        return "revision " + task.situation().managed().clientAccess().revision() + " is applied";
    }

    @Override
    default List<String> changes(TaskPlan task) {
        ClientAccess access = task.situation().managed().clientAccess();
        List<String> differences = access.rules().differencesTo(access.after(task.operation()));
        return differences.isEmpty() ? List.of("the rules are unchanged") : differences;
    }

    @Override
    default Stream<NodeId> respondents(TaskReadiness checks) {
        return checks.runningServers();
    }
}
