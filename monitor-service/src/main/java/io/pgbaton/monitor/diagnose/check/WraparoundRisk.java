package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.Quantity;
import java.util.stream.Stream;

/// Finds a primary that is approaching transaction ID wraparound, which blocks writes until it is vacuumed.
public final class WraparoundRisk implements VitalsCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "wraparound_ahead",
                    Severity.ERROR,
                    "the server is approaching transaction ID wraparound and will reject writes at an age of about"
                            + " 2.1 billion",
                    "Find out what is blocking vacuum: a long-running or prepared transaction, a slot with an old `xmin`, or standby"
                            + " feedback. Then run `VACUUM (FREEZE)` on the tables with the highest `age(relfrozenxid)`. See `docs/troubleshooting/replication-problems.md`.")
            .above(Quantity.COUNT, 1_000_000_000);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node, ServerVitals vitals) {
        long age = vitals.ages().transactions();
        return now.node(node).serves(Role.PRIMARY)
                ? KIND.measured(
                        now,
                        node,
                        age,
                        () -> "The oldest unfrozen transaction ID on %s is %d million transactions old."
                                .formatted(now.name(node), age / 1_000_000))
                : Stream.empty();
    }
}
