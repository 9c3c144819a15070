package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.stream.Stream;

/// Finds a cluster in which no standby could be promoted if the primary failed.
public final class NoElectableStandby implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "no_electable_standby",
                    Severity.WARNING,
                    "no standby can be promoted, so a failure of the primary would take the cluster down",
                    "Run `pgbaton cluster what-if` to see why each node cannot be promoted, for example because it is down,"
                            + " disconnected or has `priority=0`. Add a standby if there is none. See `docs/troubleshooting/no-failover.md`.")
            .withMinDuration(Duration.ofMinutes(2));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.view().phase() instanceof Phase.Steady
                ? now.view().primary().filter(_ -> now.promotableStandbys().isEmpty()).stream()
                        .map(primary ->
                                KIND.found("No standby can be promoted if %s fails.".formatted(now.name(primary))))
                : Stream.empty();
    }
}
