package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.ParameterReport;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a node that has refused or reverted its cluster's parameters.
public final class ParametersNotApplied implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
            "parameters_not_applied",
            Severity.WARNING,
            "a node cannot use the PostgreSQL parameters that were set for its cluster",
            "Fix the cause and repeat the change, or run `pgbaton cluster config rollback`. See `docs/operations/parameters.md`.");

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.servers().stream()
                .flatMap(node -> Optional.ofNullable(now.node(node).description())
                        .map(NodeDescribed::parameters)
                        .map(ParameterReport::problem)
                        .map(problem -> KIND.found(node, "%s: %s.".formatted(now.name(node), problem)))
                        .stream());
    }
}
