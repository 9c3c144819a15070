package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.Quantity;
import java.util.stream.Stream;

/// Finds a standby whose replay delay exceeds its configured `recovery_min_apply_delay` by more than the threshold.
public final class ReplayDelayed implements VitalsCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "standby_late",
                    Severity.WARNING,
                    "a standby's replay delay is well above its `recovery_min_apply_delay`",
                    "Queries on the standby can delay replay by up to `max_standby_streaming_delay`. Cancel them or lower that setting."
                            + " Otherwise, the standby's disk is too slow for the primary's write load. See `docs/troubleshooting/replication-problems.md`.")
            .above(Quantity.SECONDS, 300);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node, ServerVitals vitals) {
        long delaySeconds = now.node(node)
                .replication()
                .map(Heartbeat.Replication::lagMillis)
                .map(millis -> (millis - delayMillis(vitals)) / 1_000)
                .orElse(0L);
        return KIND.measured(
                now,
                node,
                delaySeconds,
                () -> "The standby %s is %d minutes behind the primary.".formatted(now.name(node), delaySeconds / 60));
    }

    private static long delayMillis(ServerVitals vitals) {
        String delay = vitals.settings().getOrDefault("recovery_min_apply_delay", "0");
        return delay.matches("\\d{1,12}") ? Long.parseLong(delay) : 0;
    }
}
