package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.stream.Stream;

/// Finds a PgBouncer that its agent is unable to pause, resume or route to the primary.
public final class PoolerNotControlled implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
            "pooler_not_controlled",
            Severity.CRITICAL,
            "an agent cannot control its PgBouncer, so clients may be paused or connected to a former primary",
            "Fix the reported cause. The agent retries every second. See `docs/installation/load-balancers.md`.");

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.nodes().stream()
                .filter(now::isReporting)
                .flatMap(node -> now.node(node).poolerProblem().stream()
                        .map(why -> KIND.found(
                                node, "%s cannot control its PgBouncer: %s.".formatted(now.name(node), why))));
    }
}
