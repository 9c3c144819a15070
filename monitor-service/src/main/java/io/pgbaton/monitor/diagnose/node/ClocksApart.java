package io.pgbaton.monitor.diagnose.node;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.diagnose.finding.ClusterCheck;
import io.pgbaton.monitor.diagnose.finding.ClusterFinding;
import io.pgbaton.monitor.diagnose.finding.FindingKind;
import io.pgbaton.monitor.fleet.ClusterNow;
import io.pgbaton.monitor.limit.Quantity;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds a host whose clock differs from the primary's. Leases do not depend on synchronized clocks, but comparing
/// server logs does.
public final class ClocksApart implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "clocks_apart",
                    Severity.WARNING,
                    "a host's clock differs from the primary's, which affects log timestamps, certificate validation and"
                            + " point-in-time recovery",
                    "Synchronize all hosts with the same time source, and check with `chronyc tracking` or `timedatectl`. For certificate errors, see `docs/troubleshooting/expired-certificates.md`.")
            .lasting(Duration.ofMinutes(2))
            .above(Quantity.SECONDS, 2);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> examine(ClusterNow now) {
        return now.view().primary().flatMap(primary -> ahead(now, primary)).stream()
                .flatMap(leading -> now.view().members().stream()
                        .map(ClusterView.Member::node)
                        .filter(node -> !now.view().isPrimary(node))
                        .flatMap(node ->
                                ahead(now, node).stream().flatMap(own -> found(now, node, own.minus(leading)))));
    }

    private static Stream<ClusterFinding> found(ClusterNow now, NodeId node, Duration apart) {
        double seconds = apart.abs().toMillis() / 1_000.0;
        return KIND.measured(
                now,
                node,
                seconds,
                () -> "The clock of %s is %.0f s %s the primary's."
                        .formatted(now.name(node), seconds, apart.isNegative() ? "behind" : "ahead of"));
    }

    private static Optional<Duration> ahead(ClusterNow now, NodeId node) {
        return now.isFresh(node)
                ? Optional.ofNullable(now.node(node).described().clockAhead())
                : Optional.empty();
    }

    @Override
    public boolean sees(ClusterNow now, @Nullable NodeId node) {
        return node != null
                && ahead(now, node).isPresent()
                && now.view().primary().flatMap(primary -> ahead(now, primary)).isPresent();
    }
}
