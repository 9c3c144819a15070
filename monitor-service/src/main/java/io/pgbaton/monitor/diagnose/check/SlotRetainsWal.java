package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.Quantity;
import io.pgbaton.monitor.fleet.SizeText;
import java.util.stream.Stream;

/// Finds a replication slot, active or not, that retains a large amount of WAL.
public final class SlotRetainsWal implements VitalsCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "slot_retains_wal",
                    Severity.WARNING,
                    "a replication slot is retaining a large amount of WAL",
                    "Reconnect the slot's consumer, or drop the slot. `max_slot_wal_keep_size` limits the WAL that slots retain,"
                            + " but a consumer that exceeds it must be reinitialized. See `docs/troubleshooting/replication-problems.md`.")
            .above(Quantity.BYTES, 10.0 * (1L << 30));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node, ServerVitals vitals) {
        return vitals.slots().stream()
                .flatMap(slot -> KIND.measured(now, node, slot.retained(), () -> message(now, node, vitals, slot))
                        .map(found -> found.about(slot.name())));
    }

    private static String message(ClusterSnapshot now, NodeId node, ServerVitals vitals, ServerVitals.Slot slot) {
        String full = vitals.volumes().isEmpty()
                ? ""
                : DiskForecast.fullIn(
                                now,
                                node,
                                vitals,
                                Math.max(
                                        0,
                                        vitals.volumes().stream()
                                                .map(ServerVitals.Volume::holds)
                                                .toList()
                                                .indexOf("pg_wal")))
                        .map(remaining -> remaining.isZero()
                                ? "; the disk is full"
                                : "; the disk will be full on " + DiskForecast.formatHour(now, remaining)
                                        + " at the current rate")
                        .orElse("");
        return "The replication slot %s on %s%s retains %s of WAL%s."
                .formatted(
                        slot.name(),
                        now.name(node),
                        slot.active() ? "" : " is inactive and",
                        SizeText.of(slot.retained()),
                        full);
    }
}
