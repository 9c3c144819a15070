package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.request.RequestStatus.State;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the commands that control automatic failover.
class AutomationTest {

    @AutoClose
    private final StubService failover = new StubService();

    @ParameterizedTest
    @CsvSource({
        "service, unpause, '{\"type\":\"resume\"}', automatic failover of orders is on again",
        "service, resume, '{\"type\":\"resume\"}', automatic failover of orders is on again",
        "cluster, acknowledge, '{\"type\":\"acknowledge\"}', the next failover of orders will not be delayed",
        "cluster, accept-loss, '{\"type\":\"accept-loss\"}', the election in orders continues with the reachable nodes",
        "service, pause, '{\"type\":\"pause\",\"reason\":\"maintenance\"}', "
                + "automatic failover of orders is paused until you run pgbaton service unpause",
    })
    void submitsRequestAndPrintsResult(String object, String verb, String requestJson, String message) {
        Run run = failover.runRequest(State.DONE, object, verb);

        assertThat(failover.requests().getFirst()).endsWith("\"wish\":" + requestJson + "}");
        assertThat(run.out()).endsWith(": " + message + "\n");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @ParameterizedTest
    @CsvSource({"cluster, acknowledge", "cluster, accept-loss", "service, pause", "service, unpause"})
    void acceptsClusterAsArgument(String object, String verb) {
        assertThat(failover.runRequest(State.DONE, object, verb, "orders").code())
                .isEqualTo(ExitCode.SUCCESS);
        assertThat(failover.runRequest(State.DONE, object, verb, "billing").err())
                .contains("billing and --cluster orders conflict");
    }

    @Test
    void pauseSendsExpiryAndReason() {
        Run run = failover.runRequest(State.DONE, "service", "pause", "--for", "2h", "--reason", "new switch");

        assertThat(failover.requests().getFirst())
                .contains("\"reason\":\"new switch\"")
                .contains("\"until\":\"");
        assertThat(run.out()).contains("is paused until 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0h", "2 hours", "h", "-1d", ""})
    void pauseRejectsInvalidDuration(String length) {
        Run run = failover.runRequest(State.DONE, "service", "pause", "--for", length);

        assertThat(run.err()).contains("--for").contains("such as 2h");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
        assertThat(failover.requests()).isEmpty();
    }

    @Test
    void setsAndRemovesLabels() {
        Run run = failover.runRequest(
                State.DONE, "cluster", "label", "orders", "tier=1", "team=payments", "--remove", "env");

        assertThat(failover.requests().getFirst())
                .endsWith("\"wish\":{\"type\":\"label-cluster\",\"labels\":{\"team\":\"payments\",\"tier\":\"1\"},"
                        + "\"removed\":[\"env\"]}}");
        assertThat(run.out()).endsWith(": the labels of orders were updated\n");
        assertThat(failover.runRequest(State.DONE, "cluster", "label", "tier=2").code())
                .isEqualTo(ExitCode.SUCCESS);
    }

    @ParameterizedTest
    @CsvSource({
        "orders, no label specified: use NAME=VALUE",
        "Tier=1, such as team=payments",
        "tier=, such as team=payments",
        "location=dc1, must not be cluster"
    })
    void rejectsInvalidLabel(String argument, String message) {
        Run run = failover.runRequest(State.DONE, "cluster", "label", argument);

        assertThat(run.err()).contains(message).hasLineCount(1);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
        assertThat(failover.requests()).isEmpty();
    }

    @Test
    void refusedRequestExitsWith1() {
        Run run = failover.runRequest(State.REFUSED, "cluster", "accept-loss", "--to-node-id", "3");

        assertThat(failover.requests().getFirst()).contains("{\"type\":\"accept-loss\",\"to\":3}");
        assertThat(run.err()).isEqualTo("pgbaton: acceptance of data loss in orders: some reason\n");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    @Test
    void statusShowsPauseOwnerAndExpiry() {
        ClusterPolicy.Pause pause = new ClusterPolicy.Pause(
                "alice", "new switch", ClusterFixtures.NOON, Instant.parse("2026-11-23T13:00:00Z"));
        ClusterPolicy policy = new ClusterPolicy(
                pause,
                new ClusterPolicy.Synchronous(1, List.of(new NodeId(2))),
                new ClusterPolicy.LastFailover(ClusterFixtures.NOON, new Term(7), true));
        failover.returning(
                "/api/v1/clusters/orders/view",
                new ClusterView(
                        ClusterFixtures.ORDERS,
                        41,
                        new ClusterView.Reign(new Term(7), new NodeId(1), null, null),
                        new Phase.Steady(),
                        List.of(),
                        policy));

        Run run = Run.line(
                "service status --cluster orders --failover-url", failover.url(), "--monitor-url", failover.url());

        assertThat(run.out())
                .contains("paused by alice until 2026-11-23 14:00:00+01:00")
                .contains("new switch")
                .contains("2026-11-23 12:00:00+01:00, acknowledged")
                .contains("1 of node 2");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(Run.line(
                                "service status --cluster orders --failover-url",
                                failover.url(),
                                "--monitor-url",
                                failover.url(),
                                "--json")
                        .out())
                .contains("\"acknowledged\" : true");
    }

    @Test
    void statusWarnsOfUnsafeTopicsAndStillSucceeds() {
        failover.returning("/api/v1/clusters/orders/view", ClusterView.empty(ClusterFixtures.ORDERS))
                .returning("/api/v1/ownership", Map.of("warnings", List.of("Unsafe Kafka topic pgbaton.views")));

        Run run = Run.line(
                "service status --cluster orders --failover-url", failover.url(), "--monitor-url", failover.url());

        assertThat(run.err()).isEqualTo("warning: Unsafe Kafka topic pgbaton.views\n");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void statusOfAnUnknownClusterStillReportsKafkaProblems() {
        failover.returning("/api/v1/ownership", Map.of("problems", List.of("1 cluster has no view")));

        Run run = Run.line(
                "service status --cluster orders --failover-url", failover.url(), "--monitor-url", failover.url());

        assertThat(run.err()).startsWith("1 cluster has no view\n");
        assertThat(run.code()).isNotEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void statusReportsKafkaProblems() {
        failover.returning("/api/v1/clusters/orders/view", ClusterView.empty(ClusterFixtures.ORDERS))
                .returning(
                        "/api/v1/ownership",
                        Map.of("deciding", List.of(), "problems", List.of("topic pgbaton.heartbeats is missing")));

        Run run = Run.line(
                "service status --cluster orders --failover-url", failover.url(), "--monitor-url", failover.url());

        assertThat(run.err()).isEqualTo("topic pgbaton.heartbeats is missing\n");
        assertThat(run.code()).isEqualTo(ExitCode.ISSUES_FOUND);
    }
}
