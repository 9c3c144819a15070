package io.pgbaton.agent.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.lease.LeaseRules;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.DurableNodeState;
import io.pgbaton.agent.state.LeaseFile;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.agent.state.NodeStateFile;
import io.pgbaton.agent.state.ProcUptime;
import io.pgbaton.agent.state.StateDirectory;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AssignmentsTest {

    private static final ClusterId ORDERS = new ClusterId("orders");
    private static final ClusterView STORED = new ClusterView(
            ORDERS, 1, new ClusterView.Reign(new Term(1), new NodeId(1), null, null), new Phase.Steady(), List.of());

    private static DecisionLogState unreadLog() {
        return new DecisionLogState(DecisionLog.unread(ORDERS, new NodeId(2)));
    }

    /// Rule R1. Without a view, the agent does not start its server.
    @Test
    void storedViewAppliesOnlyAfterThreeSecondsWithoutKafka(@TempDir Path directory) throws Exception {
        try (StateDirectory state = StateDirectory.acquire(directory.resolve("state"), "node 2")) {
            LeaseState leases = new LeaseState(
                    LeaseRules.of(Duration.ofSeconds(3), Duration.ofMillis(500)),
                    new LeaseState.Host(new ProcUptime(), new LeaseFile(state.path()), "/none"),
                    new DurableNodeState(new NodeStateFile(state.path())));
            DecisionLogState earlierRun = unreadLog();
            earlierRun.read(new Decision.ViewChanged(STORED, 0, Reason.PRIMARY_REGISTERED, ""));
            leases.facts().storeView(earlierRun);

            long started = System.nanoTime();
            Assignments assignments = new Assignments(false, state, unreadLog(), leases, () -> false);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> assignments.current().view().equals(STORED));

            assertThat(Duration.ofNanos(System.nanoTime() - started)).isGreaterThanOrEqualTo(Duration.ofSeconds(3));
        }
    }
}
