package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.report.Role;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PhysicalCopyPlanTest {

    private static final List<String> BARMAN = List.of("barman");
    private static final ClusterView VIEW = Situations.view(3, 5, 1, new Phase.Steady())
            .with(ClusterPolicy.NONE.with(ManagedState.NONE.with(
                    new PolicyOverrides(Map.of("permanent_slots", "barman", "copy_member_slots", "on"), null))));

    private static Map<String, PhysicalCopyPlan.Slot> slot(long restart, boolean active, boolean hasXmin) {
        return Map.of("barman", new PhysicalCopyPlan.Slot(new Lsn(restart), active, hasXmin));
    }

    private static PhysicalCopyPlan plan(Map<String, PhysicalCopyPlan.Slot> local, long replayed) {
        return PhysicalCopyPlan.of(BARMAN, slot(50, true, false), local, new Lsn(replayed));
    }

    @Test
    void standbyKeepsCopiesOfPermanentSlotsAndOfItsSiblings() {
        NodeId standby = new NodeId(2);
        assertThat(PhysicalCopyPlan.wanted(VIEW, new NodeId(1))).isEmpty();
        assertThat(PhysicalCopyPlan.wanted(VIEW, standby)).containsExactly("barman", "repmgr_slot_3");
        SlotPlan.Slot copy = new SlotPlan.Slot("repmgr_slot_3", SlotPlan.Use.IDLE, false, false);
        SlotPlan plan = SlotPlan.of(
                new Assignment(NodeMode.MANAGED, VIEW, standby),
                new SlotPlan.Settings(true, Set.of()),
                new SlotPlan.Server(Role.STANDBY, true, List.of(), List.of(copy), Set.of()));
        assertThat(plan.drop()).isEmpty();
    }

    @Test
    void copyNeverPassesOriginalOrReplay() {
        assertThat(plan(Map.of(), 90).create()).isEqualTo(BARMAN);
        assertThat(plan(slot(10, false, false), 90).advance()).containsEntry("barman", new Lsn(50));
        assertThat(plan(slot(10, false, false), 30).advance()).containsEntry("barman", new Lsn(30));
        assertThat(plan(slot(60, false, false), 90).advance()).isEmpty();
    }

    @Test
    void dropsIdleCopyWithXminOrWithoutOriginal() {
        assertThat(plan(slot(10, false, true), 90).drop()).isEqualTo(BARMAN);
        assertThat(plan(slot(10, true, true), 90)).isEqualTo(new PhysicalCopyPlan(List.of(), List.of(), Map.of()));
        assertThat(PhysicalCopyPlan.of(BARMAN, Map.of(), slot(10, false, false), new Lsn(90))
                        .drop())
                .isEqualTo(BARMAN);
    }
}
