package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The physical replication slots to create and drop on a primary or standby (rule R3). A server needs one slot for
/// each node that streams from it according to the view. Active slots and slots with other names are never dropped.
public record SlotPlan(List<String> create, List<String> drop) {

    private static final String PREFIX = "repmgr_slot_";
    private static final SlotPlan NOTHING = new SlotPlan(List.of(), List.of());

    public record Slot(String name, boolean active) {}

    public static String nameFor(NodeId node) {
        return PREFIX + node;
    }

    public static boolean isManaged(String slot) {
        return slot.startsWith(PREFIX);
    }

    /// Plans the changes. Nothing changes during a change of primary, because the view does not have the new
    /// upstreams yet.
    public static SlotPlan of(ClusterView view, NodeId self, Collection<Slot> existing) {
        if (!(view.phase() instanceof Phase.Steady) || view.primary().isEmpty()) {
            return NOTHING;
        }
        Set<String> wanted = new TreeSet<>();
        view.members().stream()
                .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER)
                .filter(member -> streamsFrom(view, member, self))
                .forEach(member -> wanted.add(nameFor(member.node())));
        List<String> names = existing.stream().map(Slot::name).toList();
        return new SlotPlan(
                wanted.stream().filter(name -> !names.contains(name)).toList(),
                existing.stream()
                        .filter(slot -> slot.name().startsWith(PREFIX) && !slot.active())
                        .map(Slot::name)
                        .filter(name -> !wanted.contains(name)
                                && !PhysicalCopyPlan.wanted(view, self).contains(name))
                        .toList());
    }

    /// Returns `current`, this node's `synchronized_standby_slots`, with the managed slots replaced by those of the
    /// electable standbys. A list without managed slots is changed only if failover slots are `enabled`.
    ///
    /// A standby lists no managed slots. It does not have them, and some minor versions cannot start a parallel
    /// worker while a listed slot is missing.
    public static List<String> synchronizedSlots(ClusterView view, NodeId self, List<String> current, boolean enabled) {
        if (!enabled && current.stream().noneMatch(SlotPlan::isManaged)) {
            return current;
        }
        Stream<String> standbys = view.members().stream()
                .filter(member -> view.isPrimary(self) && member.electable() && !view.isPrimary(member.node()))
                .map(member -> nameFor(member.node()));
        return Stream.concat(current.stream().filter(slot -> !isManaged(slot)), standbys)
                .toList();
    }

    /// A member without an upstream streams from the primary.
    static boolean streamsFrom(ClusterView view, ClusterView.Member member, NodeId self) {
        NodeId upstream = member.upstream() == null ? view.primary().orElseThrow() : member.upstream();
        return !member.node().equals(self) && !view.isPrimary(member.node()) && upstream.equals(self);
    }
}
