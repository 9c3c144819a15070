package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.report.Role;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The slots of each mode and role. Node 1 is the primary, and the policy has the permanent slot `barman`.
///
/// A number stands for the slot of that member. An existing slot is idle, unless it is marked as active (`*`), as
/// recently inactive (`~`), or as having lost its WAL (`!`). `copy` is a copy of a logical slot.
class SlotTableTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # mode              | view     | node | role      | existing            | owned         | create     | drop          | copies | owned next
            MANAGED             | steady   | 1    | primary   | other               |               | barman 2 3 |               |        | 2 3 barman
            MANAGED             | steady   | 1    | primary   | 2 3 8 9* barman     |               |            | 8             |        | 2 3 barman
            MANAGED             | steady   | 1    | primary   | 2! 3 8~ barman!     | 8             | barman     |               |        | 2 3 8 barman
            MANAGED             | steady   | 1    | primary   | 2 3 barman old      | old           |            |               |        | 2 3 barman
            MANAGED             | steady   | 1    | primary   | 2 3 barman 1_backup |               |            |               |        | 2 3 barman
            MANAGED             | steady   | 1    | fenced    | 2 3 old             | old           |            |               |        | 2 3 barman
            MANAGED             | steady   | 2    | streaming | other copy          |               |            |               | barman | barman copy
            MANAGED             | steady   | 2    | streaming | 1 3 barman other    |               |            | 1 3           | barman | barman
            MANAGED             | steady   | 2    | streaming | old used*           | old used      |            | old           | barman | barman
            MANAGED             | electing | 1    | primary   | 8                   | 8             |            |               |        | 8
            MANAGED             | none     | 1    | primary   | 8                   |               |            |               |        |
            MANAGED             | removed  | 1    | fenced    | 2 3 barman          | 2 3 barman    |            |               |        | 2 3 barman
            MANAGED             | removed  | 2    | streaming | barman other 3*     | barman 3      |            | barman        |        |
            PROVISIONAL         | steady   | 1    | primary   | 8                   |               | barman 2 3 | 8             |        | 2 3 barman
            PROVISIONAL         | steady   | 2    | streaming | 3                   |               |            | 3             | barman | barman
            WITHOUT_KAFKA       | steady   | 1    | primary   | 8                   | 8             |            |               |        | 8
            WITHOUT_KAFKA       | steady   | 2    | streaming | 3                   | 3             |            |               | barman | 3 barman
            WITHOUT_KAFKA       | none     | 2    | streaming | barman              | barman        |            |               |        | barman
            DETACHED            | detached | 1    | primary   | 2 3 barman          | 2 3 barman    |            |               |        |
            DETACHED            | detached | 1    | fenced    | 2 3 barman          | 2 3 barman    |            |               |        |
            DETACHED            | detached | 2    | primary   | barman              | barman        |            |               |        |
            DETACHED            | detached | 2    | fenced    | 1 barman~ copy 3    | 1 barman copy |            | 1 barman copy |        |
            DETACHED            | detached | 2    | streaming | 3 barman            |               |            |               |        |
            DETACHED            | none     | 2    | streaming | barman              | barman        |            |               |        | barman
            EXTERNAL            | removed  | 1    | fenced    | 2 3* barman other   | 2 3 barman    |            | 2 barman      |        | 3
            EXTERNAL            | none     | 1    | streaming | 2 barman            |               |            | 2             |        |
            EXTERNAL            | none     | 1    | primary   | 2 barman            | 2 barman      |            |               |        |
            WAITING_FOR_PATRONI | steady   | 1    | primary   | 8                   | 8             |            |               |        | 8
            WAITING_FOR_PATRONI | removed  | 2    | streaming | barman              | barman        |            |               |        | barman
            """)
    void withMemberSlots(
            NodeMode mode,
            String view,
            int node,
            String role,
            String existing,
            String owned,
            String create,
            String drop,
            String copies,
            String next) {
        SlotPlan plan = SlotPlan.of(
                assignment(mode, view, node), new SlotPlan.Settings(true, Set.of()), server(role, existing, owned));

        assertThat(plan).isEqualTo(new SlotPlan(names(create), names(drop), names(copies), Set.copyOf(names(next))));
    }

    /// Node 2 is connected.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # mode   | view    | node | role      | existing | owned | drop
            MANAGED  | steady  | 1    | primary   | 2 3 8 9  | 9     | 2 9
            MANAGED  | steady  | 3    | streaming | 1 2* 8   |       | 1
            EXTERNAL | removed | 1    | streaming | 2 3      | 3     | 3
            """)
    void withoutMemberSlots(
            NodeMode mode, String view, int node, String role, String existing, String owned, String drop) {
        SlotPlan plan = SlotPlan.of(
                assignment(mode, view, node), new SlotPlan.Settings(false, Set.of()), server(role, existing, owned));

        assertThat(plan.drop()).isEqualTo(names(drop));
        assertThat(plan.create()).noneMatch(SlotPlan::isManaged);
    }

    private static Assignment assignment(NodeMode mode, String name, int node) {
        ClusterView view = AssignmentTest.view(name);
        ManagedState barman = ManagedState.NONE.with(new PolicyOverrides(Map.of("permanent_slots", "barman"), null));
        return new Assignment(mode, view.with(view.policy().with(barman)), new NodeId(node));
    }

    private static SlotPlan.Server server(String role, String existing, String owned) {
        List<SlotPlan.Slot> slots = names(existing).stream()
                .map(name -> new SlotPlan.Slot(
                        name.replaceAll("[*~!]", ""),
                        name.endsWith("*")
                                ? SlotPlan.Use.ACTIVE
                                : name.endsWith("~") ? SlotPlan.Use.RECENT : SlotPlan.Use.IDLE,
                        name.endsWith("!"),
                        name.equals("copy")))
                .toList();
        return new SlotPlan.Server(
                role.equals("primary") ? Role.PRIMARY : Role.STANDBY,
                role.equals("streaming"),
                List.of("n2:streaming"),
                slots,
                Set.copyOf(names(owned)));
    }

    private static List<String> names(String cell) {
        return cell == null
                ? List.of()
                : Stream.of(cell.split(" "))
                        .map(name -> name.replaceFirst("^\\d", "repmgr_slot_$0"))
                        .toList();
    }
}
