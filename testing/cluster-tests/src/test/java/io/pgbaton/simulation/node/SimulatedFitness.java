package io.pgbaton.simulation.node;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Fitness;
import io.pgbaton.simulation.faults.Mutation;
import io.pgbaton.simulation.faults.Mutations;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The inspections of one agent process (rule P7). Simulated agents complete every step of a task at once.
final class SimulatedFitness {

    private static final long INTERVAL_MILLIS = 60_000;

    private List<Defect> found = List.of();
    private String token = "none";
    private long due = Long.MIN_VALUE;
    private @Nullable Fitness report;

    void read(Decision decision, Mutations mutations) {
        if (decision instanceof Decision.Inspect request) {
            token = request.token();
            due = mutations.has(Mutation.STALE_FACTS) ? due : Long.MIN_VALUE;
        }
    }

    /// Returns whether the report has changed.
    boolean update(NodeDisk disk, ClusterView view, long millis, Mutations mutations) {
        if (millis >= due) {
            found = mutations.has(Mutation.FITNESS_IGNORED) ? List.of() : disk.defects;
            due = millis + INTERVAL_MILLIS;
        }
        Fitness before = report;
        report = disk.earlierRelease
                ? null
                : new Fitness(
                        found,
                        Map.of(),
                        Stream.concat(
                                        Stream.of(token),
                                        Stream.ofNullable(view.policy()
                                                        .managedState()
                                                        .task())
                                                .map(OperationTask::token))
                                .map(each -> new Fitness.Answer(each, null))
                                .toList());
        return !Objects.equals(before, report);
    }

    @Nullable
    Fitness report() {
        return report;
    }
}
