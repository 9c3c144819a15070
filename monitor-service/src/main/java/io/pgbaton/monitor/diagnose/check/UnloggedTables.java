package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds unlogged tables on the primary. Every start is in recovery (rule L5), which empties them.
public final class UnloggedTables implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
            "unlogged_tables",
            Severity.NOTICE,
            "the primary has unlogged tables, which every restart, switchover and failover empties",
            "Run `ALTER TABLE ... SET LOGGED` for each table whose contents must survive. This finding is advice: it"
                    + " emits no event and does not affect health, the readiness score or exit codes."
                    + " See `docs/operations/restarting.md`.");

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.primaryVitals().map(ServerVitals::unloggedRelations).stream()
                .map(count -> KIND.found(
                        "The primary has %d unlogged %s. A restart, switchover or failover empties unlogged tables."
                                .formatted(count, count == 1 ? "relation" : "relations")));
    }

    @Override
    public boolean canEvaluate(ClusterSnapshot now, @Nullable NodeId node) {
        return now.primaryVitals().isPresent();
    }
}
