package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Node 1 is the primary of three nodes.
class SlotPlanTest {

    private static final ClusterView STEADY = Situations.view(3, 5, 1, new Phase.Steady());
    private static final NodeId PRIMARY = new NodeId(1);

    @Test
    void primarySynchronizesWithElectableStandbysAndKeepsOtherEntries() {
        List<ClusterView.Member> members = STEADY.members().stream()
                .map(member -> new ClusterView.Member(
                        member.node(), member.profile(), member.node().value() != 3, member.upstream()))
                .toList();
        ClusterView without3 = new ClusterView(Situations.CLUSTER, 4, STEADY.reign(), STEADY.phase(), members);

        assertThat(SlotPlan.synchronizedSlots(STEADY, PRIMARY, List.of(), true))
                .containsExactly("repmgr_slot_2", "repmgr_slot_3");
        assertThat(SlotPlan.synchronizedSlots(without3, PRIMARY, List.of("repmgr_slot_3", "barman"), true))
                .containsExactly("barman", "repmgr_slot_2");
    }

    @Test
    void withoutFailoverSlotsOnlyListWithManagedSlotsIsChanged() {
        assertThat(SlotPlan.synchronizedSlots(STEADY, PRIMARY, List.of(), false))
                .isEmpty();
        assertThat(SlotPlan.synchronizedSlots(STEADY, PRIMARY, List.of("barman"), false))
                .containsExactly("barman");
        assertThat(SlotPlan.synchronizedSlots(STEADY, PRIMARY, List.of("repmgr_slot_1"), false))
                .containsExactly("repmgr_slot_2", "repmgr_slot_3");
    }

    @Test
    void standbyListsNoManagedSlots() {
        assertThat(SlotPlan.synchronizedSlots(STEADY, new NodeId(2), List.of("repmgr_slot_3", "barman"), true))
                .containsExactly("barman");
    }
}
