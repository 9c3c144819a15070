package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.ClusterStatus.Health;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import io.pgbaton.monitor.fleet.SizeText;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Reports a problem with a server or its host that only the local agent can detect.
public final class AgentReportsProblem implements ClusterCheck {

    private static final FindingKind KIND = FindingKind.of(
                    "server_degraded",
                    Severity.WARNING,
                    "an agent reports a problem with its server or its host",
                    "The finding's details describe the problem and how to fix it. For replication issues, see `docs/troubleshooting/replication-problems.md`.")
            .withHealth(Health.DEGRADED);

    private static final long SEGMENT_BYTES = 16L << 20;

    private static final Set<Reason> COVERED_BY_OTHER_CHECKS = EnumSet.of(
            Reason.STANDBY_DETACHED,
            Reason.SERVER_CRASHED,
            Reason.SERVER_HUNG,
            Reason.STORAGE_STALLED,
            Reason.REPLICATION_STALLED);

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        Stream<ClusterFinding> rejectedClients = now.view().primary().stream()
                .flatMap(primary -> now.fitness()
                        .describe(primary, Defect::rejectsClients)
                        .limit(1)
                        .map(why -> KIND.found(primary, why + ".").about("CLIENTS_REJECTED")));
        return Stream.of(troubles(now), rejectedClients, now.servers().stream().flatMap(node -> fullVolume(now, node)))
                .flatMap(found -> found);
    }

    /// A volume that is almost full stops the server within moments, so it is a current problem and not a risk.
    private static Stream<ClusterFinding> fullVolume(ClusterSnapshot now, NodeId node) {
        return now.fitness()
                .describe(node, Defect::isFullVolume)
                .limit(1)
                .filter(_ -> now.node(node)
                        .condition()
                        .filter(found -> found.trouble() == Reason.WAL_DISK_FULL)
                        .isEmpty())
                .map(why -> KIND.found(node, why + "." + largestSlot(now, node)).about("VOLUME_FULL"));
    }

    private static String largestSlot(ClusterSnapshot now, NodeId node) {
        return now.vitals(node).stream()
                .flatMap(vitals -> vitals.slots().stream())
                .filter(slot -> slot.retained() > 2 * SEGMENT_BYTES)
                .max(Comparator.comparingLong(ServerVitals.Slot::retained))
                .map(slot -> " The %s replication slot %s retains %s of WAL."
                        .formatted(slot.active() ? "active" : "inactive", slot.name(), SizeText.of(slot.retained())))
                .orElse("");
    }

    private static Stream<ClusterFinding> troubles(ClusterSnapshot now) {
        return now.nodes().stream()
                .filter(node -> now.isReporting(node) && !now.isForeign(node))
                .flatMap(node ->
                        now.node(node).condition().stream().flatMap(condition -> examine(now, node, condition)));
    }

    private static Stream<ClusterFinding> examine(ClusterSnapshot now, NodeId node, NodeDescribed.Condition condition) {
        Reason trouble = condition.trouble();
        if (trouble == null || COVERED_BY_OTHER_CHECKS.contains(trouble)) {
            return Stream.empty();
        }
        String details = Objects.requireNonNullElse(condition.details(), trouble.meaning());
        return Stream.of(KIND.found(
                        node,
                        "%s: %s.".formatted(now.name(node), details.replaceFirst("\\.$", ""))
                                + (trouble == Reason.WAL_DISK_FULL ? largestSlot(now, node) : ""))
                .about(trouble.name()));
    }
}
