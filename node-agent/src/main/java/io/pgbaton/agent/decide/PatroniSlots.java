package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.ClusterView;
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
    /// the member streams without it.
    static List<String> obsolete(ClusterView view, NodeId self, Set<String> members, SlotPlan.Server server) {
        List<String> inactive =
                server.slotsThat(slot -> slot.use() != SlotPlan.Use.ACTIVE).toList();
        return members.stream()
                .filter(_ -> view.member(self).isPresent())
                .filter(name -> server.attached().contains(name + ":streaming") || !mayStreamFrom(view, name, self))
                .map(PatroniSlots::nameFor)
                .distinct()
                .filter(slot -> inactive.contains(slot)
                        && !view.policy().overrides().permanentSlots().contains(slot))
                .toList();
    }

    /// Returns the slots on `self` that the standbys will use once Patroni manages them.
    public static List<String> expected(ClusterView view, NodeId self, Set<String> members) {
        return RetentionRules.downstream(view, self).stream()
                .filter(members::contains)
                .map(PatroniSlots::nameFor)
                .toList();
    }

    private static boolean mayStreamFrom(ClusterView view, String name, NodeId self) {
        return view.members().stream()
                        .anyMatch(member -> member.profile().name().equals(name))
                ? RetentionRules.downstream(view, self).contains(name)
                : view.isPrimary(self);
    }
}
