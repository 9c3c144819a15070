package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.Quantity;
import io.pgbaton.monitor.fleet.ReplayState;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    public boolean canEvaluate(ClusterSnapshot now, @Nullable NodeId node) {
        return node != null
                && VitalsCheck.super.canEvaluate(now, node)
                && (now.role(node) != Role.STANDBY
                        || now.node(node)
                                .replication()
                                .map(Heartbeat.Replication::lagMillis)
                                .isPresent());
    }

    @Override
    public Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node, ServerVitals vitals) {
        ReplayState replay = now.replay(node);
        if (replay == ReplayState.PAUSED || replay.isRestore()) {
            return Stream.empty();
        }
        long configured = now.node(node).applyDelayMillis();
        long delaySeconds = now.node(node)
                .replication()
                .map(Heartbeat.Replication::lagMillis)
                .map(millis -> (millis - configured) / 1_000)
                .orElse(0L);
        return KIND.measured(
                now,
                node,
                delaySeconds,
                () -> "The standby %s is %d minutes behind the primary%s."
                        .formatted(
                                now.name(node),
                                delaySeconds / 60,
                                configured > 0 ? ", in addition to its recovery_min_apply_delay" : ""));
    }
}
