package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.stream.Stream;

/// Finds a registered standby that is running as a primary. [NoPrimary] covers the opposite case.
public final class RoleDiffers implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "role_differs",
                    Severity.ERROR,
                    "a node is registered as a standby but is running as a primary",
                    "Clients must not write to this node. Stop it, then run `pgbaton node rejoin`. See `docs/troubleshooting/standby-not-rejoining.md`.")
            .withHealth(Health.DEGRADED);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.nodes().stream()
                .filter(node -> now.isReporting(node)
                        && !now.isForeign(node)
                        && now.isRegistered(node)
                        && now.role(node) == Role.STANDBY
                        && now.node(node).serves(Role.PRIMARY))
                .map(node -> KIND.found(node, message(now, node)));
    }

    private static String message(ClusterSnapshot now, NodeId node) {
        return "%s is registered as a standby but is running as a primary.".formatted(now.name(node));
    }
}
