package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.request.RequestStatus.State;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests `primary register`, `standby clone` and `node rejoin`, which differ only in request type and exit code.
class NodeRequestsTest {

    @AutoClose
    private final StubService failover = new StubService();

    private Run submit(String object, String verb, State state) {
        return failover.runRequest(state, object, verb, "--node-id", "3");
    }

    @ParameterizedTest
    @CsvSource({
        "primary, register, register-primary, node 3 is primary of orders",
        "standby, clone, clone-standby, node 3 is a standby of orders",
        "node, rejoin, rejoin-node, node 3 is a standby of orders",
    })
    void submitsRequestAndPrintsResult(String object, String verb, String requestType, String message) {
        Run run = submit(object, verb, State.DONE);

        assertThat(failover.requests().getFirst()).endsWith("\"wish\":{\"type\":\"" + requestType + "\",\"node\":3}}");
        assertThat(run.out()).endsWith(": " + message + "\n");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @ParameterizedTest
    @CsvSource({
        "primary, register, PROMOTION_FAIL",
        "standby, clone, BAD_BASEBACKUP",
        "node, rejoin, REJOIN_FAIL",
        "node, reinit, BAD_BASEBACKUP"
    })
    void failureUsesRepmgrExitCode(String object, String verb, ExitCode code) {
        Run run = submit(object, verb, State.FAILED);

        assertThat(run.err()).contains(" failed: some reason\n");
        assertThat(run.code()).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource({"primary, register, PROMOTION_FAIL", "standby, clone, BAD_CONFIG", "node, rejoin, BAD_CONFIG"})
    void refusalPrintsReason(String object, String verb, ExitCode code) {
        Run run = submit(object, verb, State.REFUSED);

        assertThat(run.err()).startsWith("pgbaton: ").endsWith(": some reason\n");
        assertThat(run.code()).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource({"primary, register", "standby, clone", "node, rejoin"})
    void requiresNode(String object, String verb) {
        Run run = Run.of(object, verb, "--cluster", "orders");

        assertThat(run.err())
                .isEqualTo("pgbaton: no node specified: use --node-id N, or -f with the node's agent.conf\n");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    @Test
    void reinitRequestsCloneThatReplacesData() {
        Run run = submit("node", "reinit", State.DONE);

        assertThat(failover.requests().getFirst())
                .contains("\"clone-standby\",\"node\":3,\"options\":{\"replace\":true}");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }
}
