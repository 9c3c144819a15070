package io.pgbaton.monitor.diagnose.check;

import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.monitor.fleet.ClusterSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds a logical replication slot of the primary that has no copy on a standby that could be promoted. There is one
/// finding per slot, which stays open when the primary changes.
public final class LogicalSlotUnprotected implements ClusterCheck {

    public static final String NAME = "logical_slot_unprotected";

    private static final FindingKind KIND = FindingKind.of(
                    NAME,
                    Severity.WARNING,
                    "a logical replication slot would be lost in a failover or switchover",
                    "On PostgreSQL 17 and later, enable `failover` for the slot or its subscription, and enable"
                            + " `sync_replication_slots`, `hot_standby_feedback` and `use_replication_slots` on all nodes."
                            + " On 16, list the slot in `failover_slots` in `agent.conf` and enable `hot_standby_feedback`"
                            + " on all nodes. Before 16, a slot cannot be kept: upgrade PostgreSQL, or plan to"
                            + " resynchronize its consumer and disable this finding."
                            + " See `docs/operations/logical-replication.md`.")
            .withMinDuration(Duration.ofMinutes(5));

    @Override
    public FindingKind kind() {
        return KIND;
    }

    @Override
    public Stream<ClusterFinding> evaluate(ClusterSnapshot now) {
        return now.primaryVitals().filter(primary -> !primary.logicalSlots().isEmpty()).stream()
                .flatMap(primary -> standbysWithoutCopy(now, primary).entrySet().stream())
                .map(slot -> KIND.found("The logical replication slot %s would be lost in a failover to %s.%s"
                                .formatted(
                                        slot.getKey().name(),
                                        String.join(" or ", slot.getValue()),
                                        remedy(now, slot.getKey())))
                        .about(slot.getKey().name()));
    }

    private static Map<ServerVitals.LogicalSlot, List<String>> standbysWithoutCopy(
            ClusterSnapshot now, ServerVitals primary) {
        Map<ServerVitals.LogicalSlot, List<String>> missing = new LinkedHashMap<>();
        for (NodeId standby : now.promotableStandbys()) {
            now.vitals(standby)
                    .map(primary::logicalSlotsMissingOn)
                    .orElse(List.of())
                    .forEach(slot -> missing.computeIfAbsent(slot, _ -> new ArrayList<>())
                            .add(now.name(standby)));
        }
        return missing;
    }

    private static String remedy(ClusterSnapshot now, ServerVitals.LogicalSlot slot) {
        return now.view()
                .primary()
                .flatMap(now::profile)
                .map(profile -> profile.software().postgres())
                .map(number -> " " + remedy(PostgresVersion.ofNumber(number), slot))
                .orElse("");
    }

    private static String remedy(PostgresVersion version, ServerVitals.LogicalSlot slot) {
        if (version.synchronizesSlots()) {
            return slot.failover()
                    ? "Enable sync_replication_slots, hot_standby_feedback and use_replication_slots on all nodes."
                    : "Enable failover for the slot or its subscription.";
        }
        return version.decodesOnStandby()
                ? "List the slot in failover_slots and enable hot_standby_feedback on all nodes."
                : "PostgreSQL %d cannot keep logical slots on a standby.".formatted(version.major());
    }

    /// The finding stays open while no standby can be compared with the primary, as during a failover.
    @Override
    public boolean canEvaluate(ClusterSnapshot now, @Nullable NodeId node) {
        List<NodeId> standbys = now.promotableStandbys();
        boolean comparable = standbys.isEmpty()
                ? now.view().members().size() == 1
                : standbys.stream().allMatch(standby -> now.vitals(standby).isPresent());
        return now.primaryVitals()
                .filter(primary -> comparable || primary.logicalSlots().isEmpty())
                .isPresent();
    }
}
