package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.SizeText;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds unused replication slots on a standby. They usually remain from when the node was the primary, and they
/// retain WAL.
public final class SlotUnused implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "slot_unused",
                    Severity.WARNING,
                    "a standby has an unused replication slot that retains WAL until the disk is" + " full",
                    "Connect the slot's consumer to the primary, then run `SELECT pg_drop_replication_slot('...')` on the"
                            + " standby. See `docs/troubleshooting/replication-problems.md`.")
            .withHealth(Health.DEGRADED);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.nodes().stream()
                .filter(node -> now.isReporting(node) && !now.isForeign(node))
                .flatMap(node -> now.node(node).condition().stream()
                        .flatMap(condition -> new TreeMap<>(condition.unusedSlots()).entrySet().stream())
                        .filter(slot -> !isCopy(now, node, slot.getKey()))
                        .map(slot -> KIND.found(node, message(now.name(node), slot.getKey(), slot.getValue()))
                                .about(slot.getKey())));
    }

    /// A copy of one of the primary's logical slots is inactive until the standby is promoted.
    private static boolean isCopy(ClusterSnapshot now, NodeId node, String slot) {
        return now.vitals(node)
                .filter(vitals -> vitals.logicalSlots().contains(new ServerVitals.LogicalSlot(slot, true)))
                .isPresent();
    }

    private static String message(String node, String slot, long bytes) {
        return ("The standby %s has the unused replication slot %s, which retains %s of WAL."
                        + " Connect its consumer to the primary, then run SELECT pg_drop_replication_slot('%s') on %s.")
                .formatted(node, slot, SizeText.of(bytes), slot.replace("'", "''"), node);
    }
}
