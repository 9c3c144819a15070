package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.fleet.HistoryCleanup;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClusterCleanupTest {

    private static final String CLEANUP = "/api/v1/history/cleanup";

    @AutoClose
    private final StubService monitor = new StubService();

    private Run cleanup(String... arguments) {
        return Run.line("cluster cleanup orders --monitor-url " + monitor.url(), arguments);
    }

    @Test
    void repeatsUntilCompleteAndPrintsTotal() {
        monitor.returning(CLEANUP, new HistoryCleanup.Done(20_000, false), new HistoryCleanup.Done(17, true));

        Run run = cleanup("-k", "7", "--node-id", "3");

        assertThat(monitor.requests().getFirst()).contains("\"cluster\":\"orders\",\"node\":3,\"keepDays\":7");
        assertThat(monitor.requests().getLast()).contains("\"deletedBefore\":20000");
        assertThat(run.out()).isEqualTo("done: 20017 samples of orders deleted\n");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void dryRunOnlyCountsSamples() {
        monitor.returning(CLEANUP, new HistoryCleanup.Done(17, true));

        Run run = cleanup("--dry-run");

        assertThat(monitor.requests().getFirst()).contains("\"dryRun\":true");
        assertThat(run.out()).isEqualTo("17 samples of orders would be deleted\ndry run: nothing was changed\n");
        assertThat(cleanup("--dry-run", "--json").out()).contains("\"samples\" : 17");
    }
}
