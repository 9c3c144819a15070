package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Terminal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that out-of-range values and conflicting options are rejected before any request is submitted.
class OptionRangesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "standby switchover --wait -1              | -1 is not a number of seconds between 0 and 604800",
                "standby switchover --wait 604801          | 604801 is not a number of seconds between 0 and 604800",
                "service pause --node-id 1                 | unknown command or option \"--node-id\"",
                "service pause --for 0s                    | --for 0s: expected a positive number followed by s, min, h or d",
                "service pause --for 999999d               | --for 999999d is out of range: must be between 1s and 3650d",
                "daemon start --wait x                     | x is not a number of seconds between 0 and 604800",
                "standby follow --node-id 2 --upstream-node-id 0 | --upstream-node-id 0 is out of range: must be at least 1",
                "cluster accept-loss --to-node-id -3       | --to-node-id -3 is out of range: must be at least 1",
                "standby clone --node-id 99999999999       | is not an integer or is too large",
                "node status --node-id 1 --node-name n2    | --node-id 1 and --node-name n2 cannot be used together",
                "node check --node-id 1 --node-name n2     | --node-id 1 and --node-name n2 cannot be used together",
                "node rejoin --node-id 1 --node-name n2    | --node-id 1 and --node-name n2 cannot be used together",
                "cluster event --node-id 1 --node-name n2  | --node-id 1 and --node-name n2 cannot be used together",
                "cluster event --limit 10001               | --limit 10001 is out of range: must be between 1 and 10000",
                "cluster event --limit 5 --all             | --limit 5 and --all cannot be used together",
                "cluster explain --limit 0                 | --limit 0 is out of range: must be between 1 and 100",
                "cluster cleanup --keep-history -1         | --keep-history -1 is out of range: must be between 0 and 36500",
                "cluster show billing                      | billing and --cluster orders conflict",
                "cluster show orders --all                 | orders and --all cannot be used together",
                "cluster topology billing                  | billing and --cluster orders conflict",
                "cluster show --monitor-url http://a:99999 | --monitor-url \"http://a:99999\" is not a valid URL",
                "fleet show --limit 0                      | --limit 0 is out of range: must be at least 1",
                "fleet watch --count 0                     | --count 0 is out of range",
                "standby switchover --cancel --to n2       | --cancel cannot be used with --to",
            })
    void rejectsInvalidOptions(String command, String message) {
        Run run = Run.in(
                Map.of("PGBATON_MONITOR_URL", FLEET.url(), "PGBATON_FAILOVER_URL", ClosedPort.FIRST.url()),
                Path.of("/nonexistent"),
                Terminal.plain(),
                ("--cluster orders " + command).split(" ", -1));

        assertThat(run.err()).contains(message).hasLineCount(1);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
        assertThat(run.out()).isEmpty();
    }

    @AutoClose
    private static final StubService FLEET = new StubService();

    @BeforeAll
    static void record() {
        FLEET.returning("/api/v1/clusters/orders", ClusterFixtures.healthyOrders())
                .returning("/api/v1/clusters", List.of(ClusterFixtures.healthyOrders()));
    }
}
