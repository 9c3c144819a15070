package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PatroniSlotsTest {

    private static final ClusterView STEADY = Situations.view(3, 5, 1, new Phase.Steady());

    private static List<String> obsolete(ClusterView view, int node, String... attached) {
        List<SlotPlan.Slot> idle = Stream.of("n2", "n3", "not_joined", "barman")
                .map(name -> new SlotPlan.Slot(name, SlotPlan.Use.IDLE, false, false))
                .toList();
        return SlotPlan.of(
                        new Assignment(NodeMode.MANAGED, view, new NodeId(node)),
                        new SlotPlan.Settings(false, Set.of("n1", "n2", "n3", "not-joined")),
                        new SlotPlan.Server(
                                node == 1 ? Role.PRIMARY : Role.STANDBY, node != 1, List.of(attached), idle, Set.of()))
                .drop();
    }

    @Test
    void derivesSlotNameFromMemberName() {
        assertThat(PatroniSlots.nameFor("DB-1.eu@2")).isEqualTo("db_1_euu00642");
        assertThat(PatroniSlots.nameFor("a".repeat(70))).hasSize(63);
    }

    @Test
    void primaryKeepsSlotUntilItsMemberStreamsWithoutIt() {
        assertThat(obsolete(STEADY, 1, "n2:streaming", "n3:catchup")).containsExactly("n2");
    }

    @Test
    void standbyDropsItsCopiesOnlyAfterRegistration() {
        assertThat(obsolete(STEADY, 2)).containsExactlyInAnyOrder("n2", "n3", "not_joined");
        assertThat(obsolete(ClusterView.empty(Situations.CLUSTER), 2)).isEmpty();
    }
}
