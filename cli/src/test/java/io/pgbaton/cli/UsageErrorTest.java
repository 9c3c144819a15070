package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that every error is one actionable line on stderr.
class UsageErrorTest {

    @AutoClose
    private final StubService service = new StubService();

    @Test
    void suggestsCorrectionForMisspelledVerb() {
        assertRefused(
                "pgbaton: unknown command or option \"shw\", did you mean show? (see pgbaton cluster --help)\n",
                "cluster shw");
    }

    @Test
    void suggestsCorrectionForUnknownOption() {
        assertRefused(
                "pgbaton: unknown command or option \"--jsno\", did you mean --json? (see pgbaton node status --help)\n",
                "node status --jsno");
    }

    @Test
    void rejectsConflictingFormats() {
        assertRefused(
                "pgbaton: --csv, --json are mutually exclusive (specify only one) (see pgbaton cluster show --help)\n",
                "cluster show --csv --json");
    }

    @Test
    void rejectsInvalidClusterName() {
        assertRefused(
                "pgbaton: invalid cluster name \"Orders!\": use 1 to 63 characters from a-z, 0-9, _ and -, starting with a "
                        + "letter or digit\n",
                "cluster show Orders!");
    }

    @Test
    void reportsMissingConfigurationFile() {
        assertRefused(
                "pgbaton: configuration file /nonexistent/agent.conf does not exist: specify another with -f\n",
                "-f /nonexistent/agent.conf cluster show");
    }

    @Test
    void reportsInvalidNodeIdWithLineNumber(@TempDir Path directory) throws Exception {
        Path conf = Files.writeString(directory.resolve("agent.conf"), "# ours\ncluster=orders\nnode_id='one'\n");

        assertRefused(
                "pgbaton: " + conf + ", line 3: node_id \"one\" is invalid: it must be a positive integer\n",
                "node status -f",
                conf.toString());
    }

    @Test
    void requiresCluster() {
        assertRefused(
                "pgbaton: no cluster specified: use --cluster NAME, or -f with a node's agent.conf\n",
                "standby switchover");
    }

    @Test
    void rejectsUrlWithoutScheme() {
        assertRefused(
                "pgbaton: --monitor-url \"monitor:8742\" is not a valid URL: use http://host:port or "
                        + "https://host:port\n",
                "cluster show --monitor-url monitor:8742");
    }

    @Test
    void printsServiceErrorForUnknownCluster() {
        service.failing("/api/v1/clusters/nope", 404, "unknown cluster nope");

        assertRefused("pgbaton: unknown cluster nope\n", "cluster show nope --monitor-url", service.url());
    }

    @Test
    void unreachableServiceExitsWith6AndListsAddresses() {
        String first = ClosedPort.FIRST.url();
        String second = ClosedPort.SECOND.url();

        Run run = Run.line("cluster show --monitor-url " + first + "," + second);

        assertThat(run.err())
                .isEqualTo("pgbaton: no response from the monitor service at " + first + " (connection refused), "
                        + second + " (connection refused): start it, or specify its address with --monitor-url\n");
        assertThat(run.code()).isEqualTo(ExitCode.CONNECTION);
    }

    @Test
    void unexpectedResponseExitsWith6() {
        service.returning("/api/v1/clusters", Map.of("hello", "world"));

        Run run = Run.line("cluster show --monitor-url", service.url());

        assertThat(run.err())
                .contains("belongs to a pgbaton service of the same version")
                .hasLineCount(1);
        assertThat(run.code()).isEqualTo(ExitCode.CONNECTION);
    }

    @Test
    void incompleteRecordExitsWith6() {
        service.returning("/api/v1/clusters/orders", Map.of("cluster", "orders"));

        Run run = Run.line("cluster show orders --monitor-url", service.url());

        assertThat(run.err())
                .contains("returned an invalid ClusterStatus (", "belongs to a pgbaton service of the same version")
                .hasLineCount(1);
        assertThat(run.code()).isEqualTo(ExitCode.CONNECTION);
    }

    @Test
    void printsHelpToStderrWithoutArguments() {
        Run run = Run.of();

        assertThat(run.err()).startsWith("Usage: pgbaton [OPTIONS] [COMMAND]").contains("Exit status:");
        assertThat(run.out()).isEmpty();
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    @Test
    void helpListsExamplesAndExitCodes() {
        Run run = Run.line("standby switchover --help");

        assertThat(run.out())
                .contains("Examples:", "pgbaton standby switchover --cluster orders --to orders-2 --dry-run")
                .contains("  18   Switchover refused", "  22   Switchover incomplete", "  6    ");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    private static void assertRefused(String line, String command, String... more) {
        Run run = Run.line(command, more);
        assertThat(run.err()).isEqualTo(line);
        assertThat(run.out()).isEmpty();
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }
}
