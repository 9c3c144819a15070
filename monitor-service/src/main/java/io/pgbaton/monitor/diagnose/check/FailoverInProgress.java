package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/// Describes a failover or switchover in progress. It affects health immediately, but opens a finding only if it
/// takes too long.
public final class FailoverInProgress implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "failover_lasting",
                    Severity.ERROR,
                    "a failover or switchover has been in progress for more than a minute",
                    "Run `pgbaton cluster explain` to see what it is waiting for, and check the cluster's events for its progress. See `docs/troubleshooting/no-failover.md`.")
            .withHealth(Health.FAILING_OVER)
            .withMinDuration(Duration.ofMinutes(1));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return describe(now).map(KIND::found).stream();
    }

    private static Optional<String> describe(ClusterSnapshot now) {
        return switch (now.view().phase()) {
            case Phase.Unregistered _, Phase.Steady _, Phase.Halted _ -> Optional.empty();
            case Phase.Stopping _ ->
                Optional.of("A switchover is in progress: %s is stopping.".formatted(primary(now)));
            case Phase.Freezing freezing ->
                Optional.of("An election for term %s is in progress: %s."
                        .formatted(freezing.next(), freezing.cause().meaning()));
            case Phase.Promoting _ ->
                Optional.of("%s is being promoted in term %s."
                        .formatted(primary(now), now.view().term()));
        };
    }

    private static String primary(ClusterSnapshot now) {
        NodeId primary = now.view().primary().orElse(null);
        return primary == null ? "the primary" : now.name(primary);
    }
}
