package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.fleet.HistoryCleanup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClusterCleanupTest {

    private static final String CLEANUP = "/api/v1/history/cleanup";

    private final StubService monitor = new StubService();

    @AfterEach
    void stop() {
        monitor.close();
    }

    private Run cleanup(String... arguments) {
        String[] all = new String[arguments.length + 5];
        System.arraycopy(new String[] {"cluster", "cleanup", "orders", "--monitor-url", monitor.url()}, 0, all, 0, 5);
        System.arraycopy(arguments, 0, all, 5, arguments.length);
        return Run.of(all);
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

    @Test
    void rejectsNegativeRetention() {
        Run run = cleanup("--keep-history", "-1");

        assertThat(run.err()).isEqualTo("pgbaton: --keep-history -1 is out of range: must be between 0 and 36500\n");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }
}
