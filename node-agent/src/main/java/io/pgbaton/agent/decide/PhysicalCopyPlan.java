package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.policy.PolicyOverrides;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The changes that keep a standby's copies of physical slots in line with the primary's slots.
public record PhysicalCopyPlan(List<String> drop, List<String> create, Map<String, Lsn> advance) {

    /// `restart` is null if the slot has never reserved WAL or has lost it.
    public record Slot(@Nullable Lsn restart, boolean active, boolean hasXmin) {}

    /// Returns the slots that the standby `self` copies. A node that cannot be promoted needs none.
    public static List<String> wanted(ClusterView view, NodeId self) {
        PolicyOverrides policy = view.policy().overrides();
        if (view.primary().isEmpty()
                || view.isPrimary(self)
                || view.member(self)
                        .filter(member -> member.profile().election().priority() > 0)
                        .isEmpty()) {
            return List.of();
        }
        Stream<String> members = SlotPlan.downstream(view, view.primary().orElseThrow())
                .filter(member -> policy.copiesMemberSlots() && !member.node().equals(self))
                .map(member -> SlotPlan.nameFor(member.node()));
        return Stream.concat(policy.permanentSlots().stream(), members).toList();
    }

    public static PhysicalCopyPlan of(
            List<String> wanted, Map<String, Slot> primary, Map<String, Slot> local, Lsn replayed) {
        PhysicalCopyPlan plan = new PhysicalCopyPlan(new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
        for (String name : wanted) {
            Lsn source =
                    Optional.ofNullable(primary.get(name)).map(Slot::restart).orElse(null);
            Slot copy = local.get(name);
            if (copy == null) {
                if (source != null) {
                    plan.create.add(name);
                }
            } else if (!copy.active()) {
                plan.update(name, copy, source, replayed);
            }
        }
        return plan;
    }

    /// A former primary's slot can have an `xmin`, which would hold back vacuum on the new primary permanently.
    private void update(String name, Slot copy, @Nullable Lsn source, Lsn replayed) {
        if (source == null || copy.restart() == null || copy.hasXmin()) {
            drop.add(name);
            return;
        }
        Lsn target = source.compareTo(replayed) < 0 ? source : replayed;
        if (target.compareTo(copy.restart()) > 0) {
            advance.put(name, target);
        }
    }
}
