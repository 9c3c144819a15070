package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.request.RequestStatus.State;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the requests, output and exit codes of the repmgr-compatible node commands.
class MemberCommandsTest {

    @AutoClose
    private final StubService failover =
            new StubService().returning("/api/v1/clusters/orders/view", ClusterFixtures.view(1, 7));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            standby register --node-id 3                       | {"type":"register-node","node":3}                 | node 3 is a member of orders
            witness register --node-id 9                       | {"type":"register-node","node":9}                 | node 9 is a member of orders
            standby unregister --node-id 3                     | {"type":"unregister-node","node":3,"force":false} | node 3 was removed from orders
            witness unregister --node-id 9                     | {"type":"unregister-node","node":9,"force":false} | node 9 was removed from orders
            primary unregister --node-id 1 -F                  | {"type":"unregister-node","node":1,"force":true}  | node 1 was removed from orders
            standby promote --node-id 2                        | {"type":"promote-standby","to":2}                 | node 2 is primary of orders
            standby promote --node-id 2 --siblings-follow      | {"type":"promote-standby","to":2}                 | node 2 is primary of orders
            standby follow --node-id 3 --upstream-node-id 2    | {"type":"follow-upstream","node":3,"upstream":2}  | node 3 streams from node 2
            standby follow --node-id 3                         | {"type":"follow-upstream","node":3}               | node 3 streams from the primary of orders
            node service --action=restart --node-id 3          | {"type":"serve-node","node":3,"action":"RESTART"} | restart of node 3
            standby switchover --cancel                        | {"type":"cancel-switchover"}                      | the scheduled switchover of orders was canceled
            """)
    void submitsRequestAndPrintsResult(String command, String requestJson, String message) {
        Run run = failover.runRequest(State.DONE, command.split(" "));

        assertThat(failover.requests().getLast()).endsWith("\"wish\":" + requestJson + "}");
        assertThat(run.out()).endsWith(": " + message + "\n");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            standby unregister --node-id 3            | REFUSED | BAD_CONFIG
            standby promote --node-id 2               | REFUSED | PROMOTION_FAIL
            standby promote --node-id 2               | FAILED  | PROMOTION_FAIL
            standby follow --node-id 3                | FAILED  | FOLLOW_FAIL
            node service --action=stop --node-id 3    | FAILED  | LOCAL_COMMAND
            node service --action=stop --node-id 3    | REFUSED | BAD_CONFIG
            standby switchover --cancel               | REFUSED | SWITCHOVER_FAIL
            """)
    void failureHasOwnExitCodeAndOneLine(String command, State state, ExitCode code) {
        Run run = failover.runRequest(state, command.split(" "));

        assertThat(run.err()).startsWith("pgbaton: ").hasLineCount(1).contains("some reason");
        assertThat(run.code()).isEqualTo(code);
    }

    @Test
    void selectsNodeByName() {

        Run run = failover.runRequest(State.DONE, "standby", "unregister", "--node-name", "orders-2");

        assertThat(failover.requests().getLast())
                .endsWith("{\"type\":\"unregister-node\",\"node\":2,\"force\":false}}");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            standby unregister --node-name orders-9             | cluster orders has no node "orders-9"; known nodes: orders-1 (1), orders-2 (2)
            node rejoin --node-name orders-2 --node-id 2        | --node-id 2 and --node-name orders-2 cannot be used together
            witness unregister --node-id 2                      | node 2 (orders-2) is not a witness: use pgbaton standby unregister
            standby follow --node-id 0                          | --node-id 0 is out of range: must be at least 1
            """)
    void rejectsInvalidNode(String command, String message) {

        Run run = failover.runRequest(State.DONE, command.split(" "));

        assertThat(run.err()).isEqualTo("pgbaton: " + message + "\n");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    @Test
    void dryRunSetsFlagInRequest() {
        Run run = failover.runRequest(State.DONE, "standby", "unregister", "--node-id", "3", "--dry-run");

        assertThat(failover.requests().getLast()).contains("\"dryRun\":true");
        assertThat(run.out()).endsWith("dry run: nothing was changed\n");
    }

    @Test
    void checkpointAndStopPrintOneJsonRecord() {
        Run run = failover.runRequest(
                State.DONE, "node", "service", "--action=stop", "--checkpoint", "--node-id", "3", "--json");

        assertThat(failover.requests()).hasSize(2);
        assertThat(run.out()).containsOnlyOnce("\"state\"");
    }

    @Test
    void checkpointPrecedesRestart() {
        failover.runRequest(State.DONE, "node", "service", "--action=restart", "--checkpoint", "--node-id", "3");

        assertThat(failover.requests()).hasSize(2);
        assertThat(failover.requests().getFirst()).contains("\"action\":\"CHECKPOINT\"");
        assertThat(failover.requests().getLast()).contains("\"action\":\"RESTART\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node service --node-id 3                        | --action must be one of start, stop, restart, reload, checkpoint
            node service --action=promote --node-id 3       | use pgbaton standby switchover
            standby switchover --at noon                    | --at noon: expected a time such as 03:00
            """)
    void rejectsInvalidOptionsWithoutSubmitting(String command, String message) {
        Run run = failover.runRequest(State.DONE, command.split(" "));

        assertThat(run.err()).contains(message);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
        assertThat(failover.requests()).noneMatch(asked -> asked.startsWith("POST"));
    }

    @Test
    void schedulesSwitchover() {
        Run run = failover.runRequest(
                State.DONE, "standby", "switchover", "--to", "2", "--at", "2126-11-27T03:00:00Z", "--force");

        assertThat(failover.requests().getLast())
                .endsWith("{\"type\":\"switchover\",\"to\":2,\"force\":true,\"at\":\"2126-11-27T03:00:00Z\"}}");
        assertThat(run.out()).contains("switchover of orders scheduled for 2126-11-27");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }
}
