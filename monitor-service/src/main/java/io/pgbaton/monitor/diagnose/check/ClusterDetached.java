package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a cluster that pgbaton does not manage. No other check applies to it.
public final class ClusterDetached implements ClusterCheck {

    public static final String NAME = "cluster_detached";

    private static final FindingKind KIND = FindingKind.of(
                    NAME,
                    Severity.NOTICE,
                    "the cluster is detached, so pgbaton neither checks it nor fails it over",
                    "Run `pgbaton cluster attach` to manage it again, or `pgbaton cluster remove` to remove it from the fleet. See `docs/operations/detaching.md`.")
            .withHealth(Health.DEGRADED);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return Optional.ofNullable(now.view().policy().detached()).stream()
                .map(detached ->
                        KIND.found(detached.by() + " detached the cluster. A failed primary will not be replaced."));
    }
}
