package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.Quantity;
import io.pgbaton.monitor.fleet.SizeText;
import java.util.stream.Stream;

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
                .flatMap(node -> {
                    long lag = now.lagBytes(node).orElse(0);
                    return KIND.measured(
                            now,
                            node,
                            lag,
                            () -> "The standby %s is %s behind the primary."
                                    .formatted(now.name(node), SizeText.of(lag)));
                });
    }
}
