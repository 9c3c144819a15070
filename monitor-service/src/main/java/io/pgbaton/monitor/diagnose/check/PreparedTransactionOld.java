package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.Quantity;
import java.util.stream.Stream;

/// Finds an abandoned prepared transaction. It holds locks, delays vacuum and blocks a switchover.
public final class PreparedTransactionOld implements VitalsCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "prepared_transaction_old",
                    Severity.WARNING,
                    "an old prepared transaction is holding locks and blocking vacuum",
                    "Resolve it through its transaction manager. Otherwise find it in `pg_prepared_xacts` and run `COMMIT PREPARED` or"
                            + " `ROLLBACK PREPARED`. See `docs/troubleshooting/replication-problems.md`.")
            .above(Quantity.SECONDS, 900);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node, ServerVitals vitals) {
        long age = vitals.ages().preparedMillis() / 1_000;
        return now.node(node).serves(Role.PRIMARY)
                ? KIND.measured(
                        now,
                        node,
                        age,
                        () -> "A transaction on %s was prepared %d minutes ago and is still open."
                                .formatted(now.name(node), age / 60))
                : Stream.empty();
    }
}
