package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.stream.Stream;

/// Finds a server whose configured settings take effect only after a restart.
public final class RestartPending implements VitalsCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "restart_pending",
                    Severity.NOTICE,
                    "a changed setting takes effect only after the server is restarted",
                    "Run `pgbaton cluster restart --pending`. See `docs/operations/restarting.md`.")
            .withMinDuration(Duration.ofMinutes(1));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node, ServerVitals vitals) {
        return vitals.pendingRestart().isEmpty()
                ? Stream.empty()
                : Stream.of(KIND.found(
                        node,
                        "%s must be restarted to apply %s."
                                .formatted(now.name(node), String.join(", ", vitals.pendingRestart()))));
    }
}
