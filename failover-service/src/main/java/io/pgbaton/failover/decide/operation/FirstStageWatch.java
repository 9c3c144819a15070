package io.pgbaton.failover.decide.operation;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.operation.OperationTask.Stage;
import io.pgbaton.failover.decide.state.OperationProgress;
import io.pgbaton.failover.decide.state.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/// Watches a cluster that the first stage has changed. The other clusters start only when it is done (rule P9).
record FirstStageWatch(TaskPlan plan, TaskWriter writer, OperationProgress progress) {

    /// Covers the reports that a new owner has not read yet, and a former primary that is rejoining.
    private static final Duration HEALTH_TIMEOUT = Duration.ofMinutes(2);

    void decide() {
        Situation situation = plan.situation();
        Instant until = progress.observedUntil();
        if (situation.view().wasRemoved()) {
            writer.store(Stage.SKIPPED, "the cluster was removed", null);
        } else if (progress.status().hasEnded() || !progress.firstStage()) {
            release();
        } else if (damage().isPresent()) {
            writer.fail(damage().get());
        } else if (until != null && !situation.now().instant().isBefore(until)) {
            // The monitor may be down, or the wait shorter than a finding takes to open.
            TaskReadiness checks = plan.checks();
            checks.primaryProblem()
                    .or(checks::standbyProblem)
                    .or(checks::parameterProblem)
                    .ifPresentOrElse(
                            why -> writer.await("unhealthy after the first stage: " + why, HEALTH_TIMEOUT),
                            this::release);
        }
    }

    private Optional<String> damage() {
        ClusterView view = plan.situation().view();
        Instant changed = Objects.requireNonNull(writer.task().changed());
        return view.policy()
                .failedOver()
                .filter(last -> last.at().isAfter(changed))
                .map(_ -> "the cluster failed over after the first stage")
                .or(() -> plan.situation()
                        .operations()
                        .findingSince(view.cluster(), changed)
                        .map(finding -> "new finding after the first stage: " + finding.message()));
    }

    private void release() {
        writer.store(Stage.DONE, writer.task().message(), null);
    }
}
