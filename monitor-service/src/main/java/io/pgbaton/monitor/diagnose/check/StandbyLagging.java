package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.Quantity;
import io.pgbaton.monitor.fleet.SizeText;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds a standby whose replication lag exceeds what an automatic failover accepts.
public final class StandbyLagging implements ClusterCheck {

    /// Matches the default of `pgbaton.failover.maximum-lag`, above which a standby is not promoted automatically.
    private static final double LIMIT_BYTES = 16.0 * 1024 * 1024;

    private static final FindingKind KIND = FindingKind.of(
                    "standby_lagging",
                    Severity.WARNING,
                    "a standby has a large amount of WAL left to replay",
                    "Check `pg_stat_wal_receiver`. If WAL arrives slowly, check the network and the primary's disk. If replay is slow,"
                            + " check the standby's queries and disk. See `docs/troubleshooting/replication-problems.md`.")
            .withHealth(Health.DEGRADED)
            .above(Quantity.BYTES, LIMIT_BYTES);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.nodes().stream()
                .filter(node -> now.isReporting(node)
                        && !now.isForeign(node)
                        && now.node(node).serves(Role.STANDBY))
                .flatMap(node -> switch (now.replay(node)) {
                    case NORMAL -> replayLag(now, node);
                    case BLOCKED ->
                        now.node(node).applyDelayMillis() > 0 ? receiveLag(now, node) : replayLag(now, node);
                    case DELAYED -> receiveLag(now, node);
                    case PAUSED, RESTORING, RESTORED -> Stream.empty();
                });
    }

    @Override
    public boolean canEvaluate(ClusterSnapshot now, @Nullable NodeId node) {
        return node != null
                && now.isReporting(node)
                && (now.role(node) != Role.STANDBY
                        || (now.node(node).serves(Role.STANDBY)
                                && now.lagBytes(node).isPresent()));
    }

    private static Stream<ClusterFinding> replayLag(ClusterSnapshot now, NodeId node) {
        long lag = now.lagBytes(node).orElse(0);
        return KIND.measured(
                now,
                node,
                lag,
                () -> "The standby %s is %s behind the primary.".formatted(now.name(node), SizeText.of(lag)));
    }

    /// A delayed standby has WAL left to replay by design, so only the WAL that it has not received counts.
    private static Stream<ClusterFinding> receiveLag(ClusterSnapshot now, NodeId node) {
        long lag = now.node(node)
                .wal()
                .filter(_ -> now.node(node).isStreaming())
                .map(Heartbeat.Wal::received)
                .flatMap(received -> now.primaryWritten().map(written -> written.bytesAheadOf(received)))
                .orElse(0L);
        return KIND.measured(
                now,
                node,
                lag,
                () -> "The delayed standby %s has not received %s of the primary's WAL."
                        .formatted(now.name(node), SizeText.of(lag)));
    }
}
