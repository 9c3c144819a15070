package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.Quantity;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds a host whose clock differs from the primary's. Leases do not depend on synchronized clocks, but comparing
/// server logs does.
public final class ClockSkew implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "clocks_apart",
                    Severity.WARNING,
                    "a host's clock differs from the primary's, which affects log timestamps, certificate validation and"
                            + " point-in-time recovery",
                    "Synchronize all hosts with the same time source, and check with `chronyc tracking` or `timedatectl`. For certificate errors, see `docs/troubleshooting/expired-certificates.md`.")
            .withMinDuration(Duration.ofMinutes(2))
            .above(Quantity.SECONDS, 2);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.view().primary().flatMap(primary -> clockOffset(now, primary)).stream()
                .flatMap(primaryOffset -> now.view().members().stream()
                        .map(ClusterView.Member::node)
                        .filter(node -> !now.view().isPrimary(node))
                        .flatMap(node -> clockOffset(now, node).stream()
                                .flatMap(nodeOffset -> found(now, node, nodeOffset.minus(primaryOffset)))));
    }

    private static Stream<ClusterFinding> found(ClusterSnapshot now, NodeId node, Duration skew) {
        double seconds = skew.abs().toMillis() / 1_000.0;
        return KIND.measured(
                now,
                node,
                seconds,
                () -> "The clock of %s is %.0f s %s the primary's."
                        .formatted(now.name(node), seconds, skew.isNegative() ? "behind" : "ahead of"));
    }

    private static Optional<Duration> clockOffset(ClusterSnapshot now, NodeId node) {
        return now.isReporting(node)
                ? Optional.ofNullable(now.node(node).described().clockAhead())
                : Optional.empty();
    }

    @Override
    public boolean canEvaluate(ClusterSnapshot now, @Nullable NodeId node) {
        return node != null
                && clockOffset(now, node).isPresent()
                && now.view()
                        .primary()
                        .flatMap(primary -> clockOffset(now, primary))
                        .isPresent();
    }
}
