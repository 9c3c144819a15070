package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.stream.Stream;

/// Finds an inactive replication slot on the primary. Slots of cluster members are skipped, because other checks
/// report those standbys.
public final class SlotIdle implements VitalsCheck {

    private static final String NODE_SLOT_PREFIX = "repmgr_slot_";

    private static final FindingKind KIND = FindingKind.of(
                    "slot_idle",
                    Severity.WARNING,
                    "a replication slot on the primary has been inactive for an hour and is retaining WAL",
                    "Reconnect the slot's consumer. If it is permanently gone, run `SELECT pg_drop_replication_slot('...')`. See `docs/troubleshooting/replication-problems.md`.")
            .withMinDuration(Duration.ofHours(1));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node, ServerVitals vitals) {
        return !now.node(node).serves(Role.PRIMARY)
                ? Stream.empty()
                : vitals.slots().stream()
                        .filter(slot -> !slot.active() && !belongsToMember(now, slot.name()))
                        .map(slot -> KIND.found(
                                        node,
                                        "The replication slot %s on the primary %s is inactive."
                                                .formatted(slot.name(), now.name(node)))
                                .about(slot.name()));
    }

    private static boolean belongsToMember(ClusterSnapshot now, String slot) {
        return now.view().members().stream().anyMatch(member -> slot.equals(NODE_SLOT_PREFIX + member.node()));
    }
}
