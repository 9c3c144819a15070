package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.Quantity;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a primary whose lease is repeatedly renewed late.
public final class LeaseMarginLow implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "lease_margin_low",
                    Severity.WARNING,
                    "in several minutes of the last hour, less than half of the primary's lease remained at a renewal",
                    "Check the host's load and its network. If such delays are normal for this cluster, raise its lease with `pgbaton cluster policy set`. See `docs/operations/policy.md`.")
            .above(Quantity.COUNT, 2);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.view().primary().stream().flatMap(primary -> {
            int closeCalls = Optional.ofNullable(now.node(primary).description())
                    .map(NodeDescribed::agent)
                    .map(AgentReport::closeCalls)
                    .orElse(0);
            return KIND.measured(
                    now,
                    primary,
                    closeCalls,
                    () -> "The lease of %s came close to expiring in %d minutes of the last hour."
                            .formatted(now.name(primary), closeCalls));
        });
    }
}
