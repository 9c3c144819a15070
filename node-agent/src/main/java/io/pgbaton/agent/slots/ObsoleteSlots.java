package io.pgbaton.agent.slots;

import io.pgbaton.agent.decide.SlotPlan;
import io.pgbaton.contracts.decision.ClusterView;
import java.util.List;

/// Finds the slots that are left over after `use_replication_slots` was disabled. They would retain WAL until the
/// disk is full.
final class ObsoleteSlots {

    private ObsoleteSlots() {}

    /// Returns the inactive slots of members that stream from this server without them. The slot of a disconnected
    /// member is kept, because that member may still be configured to use it. `attached` has the entries
    /// `application_name:state`.
    static List<String> of(ClusterView view, List<SlotPlan.Slot> existing, List<String> attached) {
        return view.members().stream()
                .filter(member -> attached.contains(member.profile().name() + ":streaming"))
                .map(member -> SlotPlan.nameFor(member.node()))
                .filter(name -> existing.contains(new SlotPlan.Slot(name, false)))
                .toList();
    }
}
