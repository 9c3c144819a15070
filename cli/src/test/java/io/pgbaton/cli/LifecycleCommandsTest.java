package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.request.RequestStatus.State;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `primary register --force` and `cluster remove`.
class LifecycleCommandsTest {

    private static final String VIEW = "/api/v1/clusters/orders/view";

    @AutoClose
    private final StubService failover = new StubService();

    private Run run(State state, String command) {
        return failover.returning(VIEW, ClusterFixtures.view(1, 7)).runRequest(state, command.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            primary register --node-id 2                          | {"type":"register-primary","node":2}                             | node 2 is primary of orders
            primary register --node-id 2 --force                  | {"type":"reregister-primary","node":2}                           | node 2 is primary of orders
            primary register --node-id 2 -F --unreachable-stopped | {"type":"reregister-primary","node":2,"unreachableStopped":true} | node 2 is primary of orders
            cluster remove                                        | {"type":"remove-cluster"}                                        | cluster orders was removed
            cluster remove orders --unreachable-stopped           | {"type":"remove-cluster","unreachableStopped":true}              | cluster orders was removed
            """)
    void submitsRequestAndPrintsResult(String command, String requestJson, String message) {
        Run run = run(State.DONE, command);

        assertThat(failover.requests().getLast()).endsWith("\"wish\":" + requestJson + "}");
        assertThat(run.out()).endsWith(": " + message + "\n");
        assertThat(run.err()).isEmpty();
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void forceOnClusterWithoutPrimaryIsFirstRegistration(boolean known) {
        if (known) {
            failover.returning(VIEW, ClusterView.empty(ClusterFixtures.ORDERS));
        }

        Run run = failover.runRequest(State.DONE, "primary", "register", "--node-id", "2", "--force");

        assertThat(failover.requests().getLast()).endsWith("{\"type\":\"register-primary\",\"node\":2}}");
        assertThat(run.err()).contains("--force is ignored");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void confirmationRequiresForce() {
        Run run = run(State.DONE, "primary register --node-id 2 --unreachable-stopped");

        assertThat(run.err()).isEqualTo("pgbaton: --unreachable-stopped requires --force\n");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
        assertThat(failover.requests()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "primary register --node-id 2 --force, REFUSED, PROMOTION_FAIL",
        "primary register --node-id 2 --force, FAILED, PROMOTION_FAIL",
        "cluster remove, REFUSED, BAD_CONFIG"
    })
    void failureHasExitCodeAndOneLine(String command, State state, ExitCode code) {
        Run run = run(state, command);

        assertThat(run.err()).startsWith("pgbaton: ").hasLineCount(1).contains("some reason");
        assertThat(run.code()).isEqualTo(code);
    }

    @ParameterizedTest
    @ValueSource(strings = {"primary register --node-id 2 --force", "cluster remove"})
    void dryRunPrintsJson(String command) {
        Run run = run(State.DONE, command + " --dry-run --json");

        assertThat(failover.requests().getLast()).contains("\"dryRun\":true");
        assertThat(run.out()).startsWith("{").containsOnlyOnce("\"state\"");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }
}
