package io.pgbaton.agent.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class MoveScopeTest {

    private final DecisionLogState decisions =
            new DecisionLogState(DecisionLog.unread(new ClusterId("orders"), new NodeId(2)));

    @Test
    void electionInterruptsWaitForUnresponsiveServer() throws ExecutionException, InterruptedException {
        MoveScope scope = new MoveScope(decisions);
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch never = new CountDownLatch(1);
        CompletableFuture<Optional<String>> waiting = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                waiting.complete(scope.call(() -> {
                    started.countDown();
                    never.await();
                    return "too late";
                }));
            } catch (SQLException | IOException | RuntimeException e) {
                waiting.completeExceptionally(e);
            }
        });
        started.await();
        assertThat(waiting).isNotDone();

        openAnElection();

        assertThat(waiting.get()).isEmpty();
        assertThat(scope.isCancelled()).isTrue();
        never.countDown();
    }

    @Test
    void returnsTimelyResult() throws SQLException, IOException {
        assertThat(new MoveScope(decisions).call(() -> "77")).contains("77");
    }

    @Test
    void propagatesExceptionMessage() {
        assertThatThrownBy(() -> new MoveScope(decisions).call(() -> {
                    throw new SQLException("Connection refused");
                }))
                .isInstanceOf(SQLException.class)
                .hasMessage("Connection refused");
    }

    private void openAnElection() {
        ClusterView view = new ClusterView(
                new ClusterId("orders"),
                1,
                new ClusterView.Reign(new Term(5), new NodeId(1), null, null),
                new Phase.Freezing(new Term(6), Reason.PRIMARY_RELEASED, true, null),
                List.of());
        decisions.read(new Decision.ViewChanged(view, 0, Reason.PRIMARY_RELEASED, ""));
    }
}
