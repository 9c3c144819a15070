package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RoleChangeTest {

    private static final Term FIRST = new Term(1);
    private static final NodeState LEADING = NodeState.NEW.adopt(FIRST, 1);

    private final List<RoleChange> changes = new ArrayList<>();

    private void see(NodeState state, @Nullable Role running, boolean leaseValid) {
        for (int poll = 0; poll < 3; poll++) {
            RoleChange.after(changes.isEmpty() ? null : changes.getLast(), state, running, leaseValid)
                    .ifPresent(changes::add);
        }
    }

    private List<String> calls() {
        return changes.stream()
                .map(change -> String.join(" ", change.arguments("master")) + " " + change.term())
                .toList();
    }

    @Test
    void reportsFenceThatFellBetweenTwoPolls() {
        see(LEADING, Role.PRIMARY, true);
        see(LEADING.fence(FIRST).adopt(new Term(2), 5), Role.STANDBY, false);

        assertThat(calls()).containsExactly("on_start master 1", "on_stop master 1", "on_role_change replica 2");
    }

    @Test
    void reportsFenceThatHappenedWithoutAgent() {
        see(LEADING.fence(FIRST), null, false);

        assertThat(calls()).containsExactly("on_stop master 1");
    }

    @Test
    void ignoresWritableServerWithoutLeaseAndReaffirmation() {
        see(NodeState.NEW, Role.PRIMARY, false);
        see(LEADING, Role.PRIMARY, true);
        see(LEADING.adopt(new Term(2), 4), Role.PRIMARY, true);

        assertThat(calls()).containsExactly("on_start master 1");
    }

    @Test
    void reportsRestartOfStandby() {
        see(LEADING, Role.STANDBY, false);
        see(LEADING, null, false);
        see(LEADING, Role.STANDBY, false);

        assertThat(calls()).containsExactly("on_start replica 1", "on_stop replica 1", "on_start replica 1");
    }
}
