package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.request.RequestStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests compatibility with repmgr's command-line options.
class RepmgrOptionsTest {

    @AutoClose
    private final StubService monitor = new StubService();

    @AutoClose
    private final StubService failover = new StubService();

    @TempDir
    private Path directory;

    @Test
    void dumpListsSettingsAndMasksSecrets() throws IOException {
        Path conf = Files.writeString(directory.resolve("agent.conf"), """
                node_id=2  # the second
                cluster = 'orders'
                conninfo = 'host=db user=agent password=hidden1 dbname=app'
                pgbouncer = 'postgresql://admin:hidden2@127.0.0.1:6432/pgbouncer'
                failover_validation_command = '/bin/may ''%n'''
                cluster_secret = 'hidden3hidden3hidden3'
                """);

        Run run = Run.of("--dump-config", "-f", conf.toString());

        assertThat(run.out().lines())
                .containsExactly(
                        "cluster|orders",
                        "cluster_secret|********",
                        "conninfo|host=db user=agent password=******** dbname=app",
                        "failover_validation_command|/bin/may '%n'",
                        "node_id|2",
                        "pgbouncer|postgresql://admin:********@127.0.0.1:6432/pgbouncer");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void dumpRequiresConfigurationFile() {
        assertThat(Run.of("--dump-config").err())
                .contains("no configuration file found")
                .hasLineCount(1);
    }

    @Test
    void printsVersionNumber() {
        assertThat(Run.of("--version-number").out()).matches("\\d+\n");
    }

    @Test
    void logLevelControlsVerbosity() {
        monitor.returning("/api/v1/clusters", List.of());

        assertThat(Run.line("cluster show -L DEBUG --monitor-url", monitor.url())
                        .err())
                .contains("monitor service: ");
        assertThat(Run.line("cluster show --log-level=INFO --monitor-url", monitor.url())
                        .err())
                .isEmpty();
        assertThat(Run.line("cluster show -L debug --monitor-url", monitor.url())
                        .err())
                .contains("monitor service: ");
        assertThat(Run.line("cluster show -L LOUD").err()).contains("LOUD").hasLineCount(1);
    }

    @Test
    void serviceStatusCsvMatchesRepmgrFormat() {
        monitor.returning("/api/v1/clusters/orders", ClusterFixtures.ordersWithALostStandby());

        assertThat(status("--csv").out().lines())
                .startsWith("1,orders-1,primary,1,1,-1,0,100,0,default", "2,orders-2,standby,1,1,-1,0,100,0,default");
    }

    @Test
    void compactServiceStatusOmitsColumns() {
        assertThat(status("--compact", "--detail").out())
                .contains("Automatic failover", "Switchover")
                .doesNotContain("Last failover");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node rejoin --node-id 1 -d host=n2 --force-rewind --config-files=a,b --config-archive-dir=/x | rejoin-node
            node rejoin --node-id 1 -h n2 -U repmgr -d repmgr -W                                          | rejoin-node
            primary register --node-id 1 -F --replication-user=repl                                       | register-primary
            standby register --node-id 2 -F --wait-start=30 --wait-sync -D /data                          | register-node
            witness register --node-id 9 -h n1 -p 5432 -F                                                 | register-node
            standby promote --node-id 2 -F --siblings-follow                                              | promote-standby
            standby follow --node-id 2 -R postgres -b /usr/bin                                            | follow-upstream
            """)
    void acceptsIgnoredOptionsWithNotice(String command, String requestType) {
        Run run = failover.runRequest(State.DONE, command.split(" "));

        assertThat(failover.requests().getLast()).contains("\"wish\":{\"type\":\"" + requestType + "\"");
        assertThat(run.err()).isNotBlank();
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(failover.runRequest(State.DONE, (command + " --quiet").split(" "))
                        .err())
                .isEmpty();
    }

    @Test
    void switchoverAcceptsIgnoredOptions() {
        failover.returning("/api/v1/clusters/orders/view", ClusterFixtures.view(1, 7), ClusterFixtures.view(2, 8));

        Run run = failover.runRequest(
                State.DONE,
                "standby switchover --siblings-follow --force-rewind --always-promote --repmgrd-no-pause".split(" "));

        assertThat(run.err()).contains("options are ignored");
        assertThat(failover.requests()).anyMatch(request -> request.contains("\"type\":\"switchover\""));
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void trailingHostOptionPrintsHelp() {
        assertThat(Run.of("-h").out()).startsWith("Usage: pgbaton ");
        assertThat(Run.line("cluster show -h").out()).startsWith("Usage: pgbaton cluster show ");
    }

    @Test
    void acceptsOptionsBeforeVerb() {
        monitor.returning("/api/v1/clusters/orders", ClusterFixtures.healthyOrders());

        Run run = Run.of("--monitor-url", monitor.url(), "--csv", "cluster", "show", "orders");

        assertThat(run.out()).startsWith("1,0,0\n");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(Run.line("--csv --bogus cluster show").err())
                .contains("unknown command or option \"--bogus\"", "pgbaton cluster show --help")
                .hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster show --log-to-file                    | >> FILE 2>&1
            standby clone -F --node-id 2                  | omit the option
            standby clone --recovery-min-apply-delay=5min | recovery_min_apply_delay
            node check --data-directory-config            | data_directory
            node control --disable-wal-receiver           | stopped automatically
            service start                                 | pgbaton daemon start
            """)
    void rejectsUnsupportedOptionWithHint(String command, String hint) {
        Run run = Run.of(command.split(" "));

        assertThat(run.err()).contains("unknown command or option ", hint).hasLineCount(1);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    @Test
    void waitValueIsOptional() {
        failover.runRequest(State.DONE, "service", "unpause");

        Run run = Run.line("standby follow -w --node-id 2 --cluster orders --failover-url", failover.url());

        assertThat(run.out()).contains("node 2 streams from the primary of orders");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void registerRejectsUpstreamOption() {
        Run run = failover.runRequest(State.DONE, "standby", "register", "--node-id", "3", "--upstream-node-id", "2");

        assertThat(run.err())
                .contains("pgbaton standby follow --upstream-node-id 2")
                .hasLineCount(1);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
        assertThat(failover.requests()).isEmpty();
    }

    private Run status(String... arguments) {
        failover.returning("/api/v1/clusters/orders/view", ClusterFixtures.view(1, 7));
        return Run.line(
                "service status --cluster orders --monitor-url " + monitor.url() + " --failover-url " + failover.url(),
                arguments);
    }
}
