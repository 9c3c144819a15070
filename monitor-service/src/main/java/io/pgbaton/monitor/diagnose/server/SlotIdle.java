package io.pgbaton.monitor.diagnose.server;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.diagnose.finding.ClusterFinding;
import io.pgbaton.monitor.diagnose.finding.FindingKind;
import io.pgbaton.monitor.diagnose.finding.VitalsCheck;
import io.pgbaton.monitor.fleet.ClusterNow;
import java.time.Duration;
import java.util.stream.Stream;

/// Finds an inactive replication slot on the primary. Slots of cluster members are skipped, because other checks
/// report those standbys.
public final class SlotIdle implements VitalsCheck {

    private static final String OF_NODE = "repmgr_slot_";

    private static final FindingKind KIND = FindingKind.of(
                    "slot_idle",
                    Severity.WARNING,
                    "a replication slot on the primary has been inactive for an hour and is retaining WAL",
                    "Reconnect the slot's consumer. If it is permanently gone, run `SELECT pg_drop_replication_slot('...')`. See `docs/troubleshooting/replication-problems.md`.")
            .lasting(Duration.ofHours(1));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> examine(ClusterNow now, NodeId node, ServerVitals vitals) {
        return !now.node(node).serves(Role.PRIMARY)
                ? Stream.empty()
                : vitals.slots().stream()
                        .filter(slot -> !slot.active() && !isOfMember(now, slot.name()))
                        .map(slot -> KIND.found(
                                        node,
                                        "The replication slot %s on the primary %s is inactive."
                                                .formatted(slot.name(), now.name(node)))
                                .about(slot.name()));
    }

    private static boolean isOfMember(ClusterNow now, String slot) {
        return now.view().members().stream().anyMatch(member -> slot.equals(OF_NODE + member.node()));
    }
}
