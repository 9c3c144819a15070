package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.ReplayState;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a standby that does not replay the WAL that it has received. The agent reports the cause.
public final class ReplayStalled implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "replay_stalled",
                    Severity.WARNING,
                    "a standby is not replaying WAL, because replay is paused, a session blocks it, or a setting is"
                            + " lower than on the primary",
                    "Depending on the cause, run `SELECT pg_wal_replay_resume()`, terminate the blocking session, or raise the setting"
                            + " and restart the standby. Until then, it is the last choice in a failover. See `docs/troubleshooting/replication-problems.md`.")
            .withHealth(Health.DEGRADED);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.nodes().stream()
                .filter(node -> now.isReporting(node) && !now.isForeign(node))
                .flatMap(node -> cause(now, node).stream()
                        .map(cause ->
                                KIND.found(node, "%s: %s.".formatted(now.name(node), cause.replaceFirst("\\.$", "")))));
    }

    /// The agent reports a stall only after a while, but a pause is known from the first heartbeat.
    private static Optional<String> cause(ClusterSnapshot now, NodeId node) {
        return now.node(node)
                .condition()
                .filter(condition -> condition.trouble() == Reason.REPLICATION_STALLED)
                .map(condition -> Objects.requireNonNullElse(condition.details(), Reason.REPLICATION_STALLED.meaning()))
                .or(() -> now.node(node)
                        .replication()
                        .filter(_ -> now.replay(node) == ReplayState.PAUSED)
                        .map(Heartbeat.Replication::replayBlockedBy));
    }
}
