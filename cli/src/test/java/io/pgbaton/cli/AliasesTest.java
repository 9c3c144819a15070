package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.request.RequestStatus.State;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that repmgr's command aliases behave like the commands they stand for.
class AliasesTest {

    @AutoClose
    private final StubService failover = new StubService();

    @AutoClose
    private final StubService monitor = new StubService();

    @ParameterizedTest
    @CsvSource({
        "cluster events, cluster event",
        "daemon status, service status",
        "primary check --node-id 2, node check --node-id 2",
        "standby check --node-id 2, node check --node-id 2",
        "master status --node-id 2, node status --node-id 2",
        "primary status --node-id 2, node status --node-id 2",
        "standby status --node-id 2 --csv, node status --node-id 2 --csv",
    })
    void aliasPrintsSameOutput(String alias, String command) {
        monitor.returning("/api/v1/clusters/orders", ClusterFixtures.healthyOrders());
        monitor.returning("/api/v1/events", List.of(ClusterFixtures.event("standby_promote", null, true, "promoted")));
        failover.returning("/api/v1/clusters/orders/view", ClusterFixtures.view(1, 7));

        Run result = run(alias);

        assertThat(result.out()).isNotEmpty();
        assertThat(result).isEqualTo(run(command));
    }

    @ParameterizedTest
    @CsvSource({
        "master register --node-id 3, register-primary",
        "master unregister --node-id 3, unregister-node",
        "daemon pause, pause",
        "daemon unpause, resume",
    })
    void aliasSubmitsSameRequest(String alias, String requestType) {
        failover.returning("/api/v1/clusters/orders/view", ClusterFixtures.view(1, 7));
        failover.runRequest(State.DONE, alias.split(" "));

        assertThat(failover.requests().getLast()).contains("\"wish\":{\"type\":\"" + requestType + "\"");
    }

    @Test
    void helpListsAliasesButHidesVerbsOfOtherObjects() {
        assertThat(Run.of("--help").out()).contains("primary, master");
        assertThat(Run.of("cluster", "--help").out()).contains("event, events");
        assertThat(Run.of("standby", "--help").out()).contains("switchover").doesNotContain("Runs health checks");
    }

    private Run run(String command) {
        return Run.line(
                command + " --cluster orders --monitor-url " + monitor.url() + " --failover-url " + failover.url());
    }
}
