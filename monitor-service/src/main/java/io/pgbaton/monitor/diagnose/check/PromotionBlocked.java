package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds a standby that its agent would be unable to promote.
public final class PromotionBlocked implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
            "promotion_blocked",
            Severity.WARNING,
            "a standby's agent would be unable to promote it, so failovers and switchovers skip it",
            "Grant `EXECUTE` on `pg_promote` to the agent's role on the primary, or make the data directory and the"
                    + " state directory writable for the agent. Check the result with `pgbaton cluster what-if`."
                    + " See `docs/troubleshooting/no-failover.md`.");

    @Override
    public FindingKind kind() {
        return KIND;
    }

    /// Skips standbys with `priority=0`, which are never promoted.
    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.servers().stream()
                .filter(node -> !now.view().isPrimary(node))
                .filter(node -> now.profile(node)
                        .filter(profile -> profile.election().priority() > 0)
                        .isPresent())
                .flatMap(node -> now.node(node).promotionBlocker().stream()
                        .map(why -> KIND.found(node, "%s cannot be promoted: %s.".formatted(now.name(node), why))));
    }

    @Override
    public boolean canEvaluate(ClusterSnapshot now, @Nullable NodeId node) {
        return node != null && now.vitals(node).isPresent();
    }
}
