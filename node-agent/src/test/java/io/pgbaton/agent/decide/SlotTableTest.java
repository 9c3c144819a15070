package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.policy.PolicyOverrides;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The slots of each role. Node 1 is the primary, and the policy has the permanent slot `barman`.
/// All existing slots are inactive.
class SlotTableTest {

    private static final ClusterPolicy POLICY = ClusterPolicy.NONE.with(
            ManagedState.NONE.with(new PolicyOverrides(Map.of("permanent_slots", "barman"), null)));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # phase  | node | existing          | create | drop | copies
            steady   | 1    | other             | 2 3    |      |
            steady   | 1    | 2 3 8 barman      |        | 8    |
            steady   | 2    | other             |        |      | barman
            steady   | 2    | 1 3 barman other  |        | 1 3  | barman
            electing | 1    | 8                 |        |      |
            """)
    void managedNode(String phase, int node, String existing, String create, String drop, String copies) {
        Phase electing = new Phase.Freezing(new Term(6), Reason.PRIMARY_SILENT, false, null);
        ClusterView view = Situations.view(3, 5, 1, phase.equals("steady") ? new Phase.Steady() : electing)
                .with(POLICY);

        SlotPlan plan = SlotPlan.of(
                view,
                new NodeId(node),
                names(existing).stream()
                        .map(name -> new SlotPlan.Slot(name, false))
                        .toList());

        assertThat(plan).isEqualTo(new SlotPlan(names(create), names(drop)));
        assertThat(PhysicalCopyPlan.wanted(view, new NodeId(node))).isEqualTo(names(copies));
    }

    /// A number stands for the slot of that member.
    private static List<String> names(String cell) {
        return cell == null
                ? List.of()
                : Stream.of(cell.split(" "))
                        .map(name -> name.replaceFirst("^\\d", "repmgr_slot_$0"))
                        .toList();
    }
}
