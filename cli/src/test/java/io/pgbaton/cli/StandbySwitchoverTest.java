package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Terminal;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.request.RequestStatus;
import io.pgbaton.contracts.request.RequestStatus.State;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StandbySwitchoverTest {

    private static final String VIEW = "/api/v1/clusters/orders/view";
    private static final String REQUESTS = "/api/v1/clusters/orders/requests";
    private static final String REQUEST = "/api/v1/requests/r-1";

    @AutoClose
    private final StubService failover = new StubService();

    private Run switchover(String... arguments) {
        return Run.line("standby switchover --cluster orders --failover-url " + failover.url(), arguments);
    }

    private static RequestStatus status(State state, String... steps) {
        List<RequestStatus.Step> done = new ArrayList<>();
        for (String step : steps) {
            done.add(new RequestStatus.Step(ClusterFixtures.NOON.plusMillis(120L * done.size()), step));
        }
        return new RequestStatus(new RequestId("r-1"), ClusterFixtures.ORDERS, state, done);
    }

    @Test
    void printsEachStepOnceAndThenResult() {
        failover.returning(VIEW, ClusterFixtures.view(1, 7), ClusterFixtures.view(2, 8))
                .returning(REQUESTS, status(State.RUNNING, "asked"))
                .returning(
                        REQUEST,
                        status(State.RUNNING, "asked", "orders-1 is stopped"),
                        status(State.DONE, "asked", "orders-1 is stopped", "orders-2 is primary"));

        Run run = switchover("--to", "orders-2");

        assertThat(run.err()).isEqualTo("switchover of orders from orders-1 to orders-2\n");
        assertThat(run.out().lines().toList().subList(0, 3))
                .containsExactly(
                        "12:00:00.123+01:00    +0 ms  asked",
                        "12:00:00.243+01:00  +120 ms  orders-1 is stopped",
                        "12:00:00.363+01:00  +240 ms  orders-2 is primary");
        assertThat(run.out().lines().toList().get(3)).matches("done in \\d.*: orders-2 is primary of orders, term 8");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(failover.requests().get(1))
                .startsWith("POST " + REQUESTS + " {\"id\":\"")
                .endsWith("\"dryRun\":false,\"wish\":{\"type\":\"switchover\",\"to\":2}}");
    }

    @Test
    void defaultsToNodeFromConfigurationFile(@TempDir Path directory) throws Exception {
        Path conf = Files.writeString(directory.resolve("agent.conf"), "cluster=orders\nnode_id = 2\n");
        failover.returning(VIEW, ClusterFixtures.view(1, 7)).returning(REQUESTS, status(State.REFUSED, "no"));

        Run.line("standby switchover -f", conf.toString(), "--failover-url", failover.url());

        assertThat(failover.requests().get(1)).endsWith("\"wish\":{\"type\":\"switchover\",\"to\":2}}");
    }

    @Test
    void serviceChoosesTargetIfNoNodeIsSpecified() {
        failover.returning(VIEW, ClusterFixtures.view(1, 7)).returning(REQUESTS, status(State.REFUSED, "no"));

        Run run = switchover();

        assertThat(run.err()).startsWith("switchover of orders from orders-1 to the best standby\n");
        assertThat(failover.requests().get(1)).endsWith("\"wish\":{\"type\":\"switchover\"}}");
    }

    @Test
    void refusalExitsWith18AndReason() {
        failover.returning(VIEW, ClusterFixtures.view(1, 7))
                .returning(REQUESTS, status(State.REFUSED, "orders-2 is 3 GB behind"));

        Run run = switchover("--quiet");

        assertThat(run.err()).isEqualTo("pgbaton: switchover: orders-2 is 3 GB behind; nothing was changed\n");
        assertThat(run.out()).isEmpty();
        assertThat(run.code()).isEqualTo(ExitCode.SWITCHOVER_FAIL);
    }

    @Test
    void failureBeforePromotionExitsWith18() {
        failover.returning(VIEW, ClusterFixtures.view(1, 7))
                .returning(REQUESTS, status(State.FAILED, "orders-1 did not stop within 60 s"));

        Run run = switchover("--quiet");

        assertThat(run.err())
                .isEqualTo("pgbaton: switchover failed, the primary is still orders-1: "
                        + "orders-1 did not stop within 60 s\n");
        assertThat(run.code()).isEqualTo(ExitCode.SWITCHOVER_FAIL);
    }

    @Test
    void failureAfterPromotionExitsWith22() {
        failover.returning(VIEW, ClusterFixtures.view(1, 7), ClusterFixtures.view(2, 8))
                .returning(REQUESTS, status(State.FAILED, "orders-1 did not rejoin"));

        Run run = switchover("--quiet");

        assertThat(run.err())
                .isEqualTo("pgbaton: switchover incomplete, orders-2 is primary now: orders-1 did not rejoin\n");
        assertThat(run.code()).isEqualTo(ExitCode.SWITCHOVER_INCOMPLETE);
    }

    @Test
    void reportsRunningRequestAfterTimeout() {
        failover.returning(VIEW, ClusterFixtures.view(1, 7)).returning(REQUESTS, status(State.RUNNING, "asked"));

        Run run = switchover("--wait", "0");

        assertThat(run.err())
                .contains("switchover is still running after")
                .contains("the primary is orders-1: follow its progress with pgbaton cluster show orders\n");
        assertThat(run.code()).isEqualTo(ExitCode.SWITCHOVER_FAIL);
    }

    @Test
    void dryRunPrintsPlan() {
        failover.returning(VIEW, ClusterFixtures.view(1, 7))
                .returning(REQUESTS, status(State.DONE, "would stop orders-1"));

        Run run = switchover("--dry-run", "--to", "2");

        assertThat(run.out()).endsWith("would stop orders-1\ndry run: nothing was changed\n");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(failover.requests().get(1)).contains("\"dryRun\":true");
    }

    @Test
    void refusedDryRunExitsWith18() {
        failover.returning(VIEW, ClusterFixtures.view(1, 7))
                .returning(REQUESTS, status(State.REFUSED, "no standby is attached"));

        Run run = switchover("--dry-run");

        assertThat(run.err()).endsWith("pgbaton: switchover would be refused: no standby is attached\n");
        assertThat(run.code()).isEqualTo(ExitCode.SWITCHOVER_FAIL);
    }

    @Test
    void forwardedDryRunWaitsForTheOwnersRefusal() {
        failover.returning(VIEW, ClusterFixtures.view(1, 7))
                .returning(REQUESTS, status(State.RUNNING, "requested"))
                .returning(REQUEST, status(State.REFUSED, "requested", "no standby is attached"));

        assertThat(switchover("--dry-run").err()).endsWith("would be refused: no standby is attached\n");
    }

    @Test
    void unknownTargetListsKnownNodes() {
        failover.returning(VIEW, ClusterFixtures.view(1, 7));

        Run run = switchover("--to", "orders-9");

        assertThat(run.err())
                .isEqualTo(
                        "pgbaton: cluster orders has no node \"orders-9\"; known nodes: orders-1 (1), orders-2 (2)\n");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    @Test
    void jsonPrintsOnlyRequestStatus() {
        RequestStatus done = status(State.DONE, "asked", "orders-2 is primary");
        failover.returning(VIEW, ClusterFixtures.view(1, 7), ClusterFixtures.view(2, 8))
                .returning(REQUESTS, done);

        Run run = switchover("--json");

        assertThat(JsonCodec.read(run.out().getBytes(StandardCharsets.UTF_8), RequestStatus.class))
                .isEqualTo(new JsonCodec.Known<>(done));
    }

    @Test
    void keepsWaitingWhileServiceRestarts() {
        failover.returning(VIEW, ClusterFixtures.view(1, 7), ClusterFixtures.view(2, 8))
                .returning(REQUESTS, status(State.RUNNING, "asked"))
                .failing(REQUEST, 503, "loading state")
                .failing(REQUEST, 404, "no such request")
                .returning(REQUEST, status(State.DONE, "asked", "orders-2 is primary"));

        Run run = switchover();

        assertThat(run.err())
                .contains("(loading state): start it, or specify its address with --failover-url (still waiting)\n");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void triesSecondAddressIfFirstIsUnreachable() {
        failover.returning(VIEW, ClusterFixtures.view(1, 7)).returning(REQUESTS, status(State.REFUSED, "no"));
        Map<String, String> environment =
                Map.of("PGBATON_FAILOVER_URL", ClosedPort.FIRST.url() + ", " + failover.url() + "/");

        Run run = Run.in(
                environment, Path.of("/nonexistent"), Terminal.plain(), "standby", "switchover", "--cluster", "orders");

        assertThat(run.code()).isEqualTo(ExitCode.SWITCHOVER_FAIL);
    }
}
