package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.stream.Stream;

/// Finds a registered cluster whose view was lost with Kafka's data and has not been restored.
public final class ViewMissing implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "view_missing",
                    Severity.ERROR,
                    "Kafka has no view of a registered cluster, so automatic failover is unavailable",
                    "The failover service restores the view from the agents. Check that it is running and that every"
                            + " agent can reach Kafka. Do not register the primary again. See `docs/troubleshooting/kafka-outage.md`.")
            .withHealth(Health.DEGRADED)
            .withMinDuration(Duration.ofMinutes(1));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.isViewMissing()
                ? Stream.of(KIND.found("Automatic failover is unavailable: the cluster's view is missing from Kafka"
                        + " and has not been restored yet. See docs/troubleshooting/kafka-outage.md."))
                : Stream.empty();
    }
}
