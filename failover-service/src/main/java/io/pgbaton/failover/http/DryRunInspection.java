package io.pgbaton.failover.http;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationStatus;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.report.Fitness;
import io.pgbaton.failover.decide.request.FreshFacts;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.decide.state.DecisionTime;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Fetches fresh facts for a dry run from the agents of the clusters that this instance owns (rule P7).
final class DryRunInspection {

    /// The plans of further clusters use the agents' periodic reports.
    private static final int MAX_CLUSTERS = 200;

    private static final long POLL_MILLIS = 25;

    private final FailoverService service;
    private final String token = UUID.randomUUID().toString();

    private DryRunInspection(FailoverService service) {
        this.service = service;
    }

    /// Returns when all agents have responded, or after a timeout. The agents also validate `proposed`.
    static DryRunInspection of(FailoverService service, List<ClusterId> clusters, @Nullable Operation proposed) {
        DryRunInspection inspection = new DryRunInspection(service);
        inspection.run(clusters, proposed);
        return inspection;
    }

    private void run(List<ClusterId> clusters, @Nullable Operation proposed) {
        long deadline = System.nanoTime() + FreshFacts.TIMEOUT.toNanos();
        List<ClusterView> asked = clusters.stream()
                .filter(cluster -> !awaited(cluster).isEmpty())
                .limit(MAX_CLUSTERS)
                .flatMap(cluster -> state(cluster).stream())
                .map(ClusterState::view)
                .toList();
        asked.stream()
                .takeWhile(_ -> System.nanoTime() < deadline)
                .forEach(view -> service.thread()
                        .sender()
                        .send(new Decision.Inspect(view.cluster(), view.version(), view.term(), token, proposed)));
        try {
            while (System.nanoTime() < deadline
                    && asked.stream().anyMatch(view -> !awaited(view.cluster()).isEmpty())) {
                Thread.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    Optional<ClusterState> state(ClusterId cluster) {
        return service.thread()
                .fleet()
                .filter(_ -> service.thread().owns(cluster))
                .flatMap(fleet -> fleet.stateOf(cluster));
    }

    private List<String> awaited(ClusterId cluster) {
        DecisionTime now = new DecisionTime(new MonotonicTime(System.nanoTime()), Instant.now());
        return state(cluster).stream()
                .flatMap(state -> service.policy().awaitedInspections(state, token, now).stream()
                        .map(state.view()::nameOf))
                .toList();
    }

    Optional<String> warning(ClusterId cluster) {
        return Optional.of(String.join(", ", awaited(cluster)))
                .filter(names -> !names.isEmpty())
                .map(names -> "this plan uses only the periodic reports of " + names);
    }

    /// Adds the agents' verdict to the plan of one cluster.
    OperationStatus.ClusterProgress amend(OperationStatus.ClusterProgress plan) {
        Optional<String> rejection = state(plan.cluster()).stream()
                .flatMap(state -> state.evidence().nodes().stream()
                        .flatMap(node -> node
                                .fitness()
                                .flatMap(fitness -> fitness.answerTo(token))
                                .map(Fitness.Answer::problem)
                                .map(why -> "rejected by " + state.view().nameOf(node.node()) + ": " + why)
                                .stream()))
                .findFirst();
        return rejection
                .map(line -> plan.with(OperationTask.Stage.FAILED, line))
                .or(() -> warning(plan.cluster()).map(plan::withWarning))
                .orElse(plan);
    }
}
