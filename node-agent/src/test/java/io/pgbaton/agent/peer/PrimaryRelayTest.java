package io.pgbaton.agent.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.util.List;
import org.junit.jupiter.api.Test;

class PrimaryRelayTest {

    private static final NodeId FIRST = new NodeId(1);
    private static final Term NEXT = new Term(5);
    private static final NodeState FOLLOWER = NodeState.NEW.adopt(new Term(4), 9);
    private static final Phase SUSPECTED = new Phase.Freezing(NEXT, Reason.PRIMARY_CAME_BACK, false, null);

    private static boolean isUnchallenged(NodeId node, Phase phase, NodeState own) {
        ClusterView.Reign reign = new ClusterView.Reign(new Term(4), FIRST, null, null);
        return PrimaryRelay.isUnchallenged(
                node, new ClusterView(new ClusterId("orders"), 9, reign, phase, List.of()), own);
    }

    @Test
    void primaryWithoutAgentPassesUntilThisNodePromisesTheNextTerm() {
        assertThat(isUnchallenged(FIRST, new Phase.Steady(), FOLLOWER)).isTrue();
        assertThat(isUnchallenged(FIRST, SUSPECTED, FOLLOWER)).isTrue();
        assertThat(isUnchallenged(FIRST, SUSPECTED, FOLLOWER.promise(NEXT))).isFalse();
    }

    @Test
    void serverThatMayBeReadOnlyFails() {
        assertThat(isUnchallenged(new NodeId(2), new Phase.Steady(), FOLLOWER)).isFalse();
        assertThat(List.of(
                        new Phase.Freezing(NEXT, Reason.SWITCHOVER_REQUESTED, true, null),
                        new Phase.Promoting(null, Reason.SWITCHOVER_REQUESTED, null),
                        new Phase.Halted(Reason.LAG_UNKNOWN, "")))
                .noneMatch(phase -> isUnchallenged(FIRST, phase, FOLLOWER));
    }
}
