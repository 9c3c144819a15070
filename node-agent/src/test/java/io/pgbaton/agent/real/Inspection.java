package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.operation.Operation;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.contracts.report.Fitness;
import io.pgbaton.contracts.report.NodeDescribed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/// Requests inspections of one node, as `cluster what-if` and dry runs do.
record Inspection(TestCluster cluster, TestNode node) {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// Waits for a defect whose cause contains `cause`.
    void awaitDefect(String check, Defect.Impact impact, String cause) {
        eventually(() -> assertThat(defects()).anySatisfy(defect -> {
            assertThat(defect.check()).isEqualTo(check);
            assertThat(defect.impact()).isEqualTo(impact);
            assertThat(defect.cause()).contains(cause);
        }));
    }

    void awaitFit() {
        eventually(() -> assertThat(defects()).isEmpty());
    }

    List<Defect> defects() {
        return request(UUID.randomUUID().toString(), null).defects();
    }

    /// Returns why the agent rejects `action`.
    Optional<String> objectionTo(OperationAction action) {
        String token = UUID.randomUUID().toString();
        return request(token, new Operation(new RequestId(token), "test", Instant.now(), action, 1, 1, null))
                .answerTo(token)
                .map(Fitness.Answer::problem);
    }

    /// An agent inspects its server only while it can query it and the view is steady.
    private Fitness request(String token, @Nullable Operation proposed) {
        cluster.await(
                node.id.value(),
                beat -> beat.server().replication() != null && beat.standing().view() == cluster.version());
        cluster.decide(new Decision.Inspect(
                cluster.id, cluster.version(), cluster.view().term(), token, proposed));
        return await("the inspection")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(
                        () -> cluster.described(node.id.value())
                                .map(NodeDescribed::fitness)
                                .filter(fitness -> fitness.answerTo(token).isPresent()),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT).pollDelay(Duration.ZERO).untilAsserted(assertion);
    }
}
