package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// Identifies the slots that Patroni created for its members, and decides when they can be dropped.
public final class PatroniSlots {

    private static final int MAX_LENGTH = 63;

    private PatroniSlots() {}

    public static String nameFor(String member) {
        String name = member.toLowerCase(Locale.ROOT)
                .replaceAll("[-.]", "_")
                .codePoints()
                .mapToObj(c -> Character.toString(c).matches("[a-z0-9_]")
                        ? Character.toString(c)
                        : String.format(Locale.ROOT, "u%04d", c))
                .collect(Collectors.joining());
        return name.substring(0, Math.min(MAX_LENGTH, name.length()));
    }

    /// Returns the inactive member slots on `self` that no standby needs. A slot stays on its member's upstream until
    /// the member streams without it. `attached` has the entries `application_name:state`.
    public static List<String> obsolete(
            ClusterView view, NodeId self, Set<String> members, List<SlotPlan.Slot> existing, List<String> attached) {
        if (!(view.phase() instanceof Phase.Steady) || view.member(self).isEmpty()) {
            return List.of();
        }
        return members.stream()
                .filter(name -> attached.contains(name + ":streaming") || !mayStreamFrom(view, name, self))
                .map(PatroniSlots::nameFor)
                .distinct()
                .filter(slot -> existing.contains(new SlotPlan.Slot(slot, false))
                        && !view.policy().overrides().permanentSlots().contains(slot))
                .toList();
    }

    /// Returns the slots on `self` that the standbys will use once Patroni manages them.
    public static List<String> expected(ClusterView view, NodeId self, Set<String> members) {
        return view.members().stream()
                .filter(member -> view.primary().isPresent() && SlotPlan.streamsFrom(view, member, self))
                .map(member -> member.profile().name())
                .filter(members::contains)
                .map(PatroniSlots::nameFor)
                .toList();
    }

    private static boolean mayStreamFrom(ClusterView view, String name, NodeId self) {
        return view.members().stream()
                .filter(member -> member.profile().name().equals(name))
                .findFirst()
                .map(member -> SlotPlan.streamsFrom(view, member, self))
                .orElse(view.isPrimary(self));
    }
}
