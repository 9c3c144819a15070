package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.stream.Stream;

/// Finds a primary whose commits are blocked because its synchronous standbys are disconnected or do not exist.
public final class CommitsUnconfirmed implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "commits_unconfirmed",
                    Severity.CRITICAL,
                    "commits on the primary are blocked waiting for a synchronous standby",
                    "Reconnect the standbys listed in `synchronous_standby_names`, or correct that setting on the primary."
                            + " `pg_stat_replication` lists the connected standbys. See `docs/troubleshooting/replication-problems.md`.")
            .withHealth(Health.DOWN)
            .withMinDuration(Duration.ofSeconds(10));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.view().primary().stream()
                .filter(primary -> now.isReporting(primary) && now.node(primary).serves(Role.PRIMARY))
                .flatMap(primary -> examine(now, primary));
    }

    private static Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId primary) {
        return now
                .node(primary)
                .unconfirmed()
                .map(found -> KIND.found(
                        primary, "Nothing is committed on %s: %s.".formatted(now.name(primary), found.words())))
                .stream();
    }
}
