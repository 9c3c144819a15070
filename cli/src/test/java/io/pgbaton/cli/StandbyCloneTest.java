package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Terminal;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.report.Copying;
import io.pgbaton.contracts.request.RequestStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class StandbyCloneTest {

    private static final RequestStatus RUNNING = status(RequestStatus.State.RUNNING);
    private static final long MB = 1 << 20;

    @AutoClose
    private final StubService failover = new StubService();

    private static RequestStatus status(RequestStatus.State state) {
        return new RequestStatus(
                new RequestId("r-1"),
                ClusterFixtures.ORDERS,
                state,
                List.of(new RequestStatus.Step(ClusterFixtures.NOON, "requested by alice")));
    }

    private static RequestStatus copied(long megabytes) {
        return RUNNING.with(new Copying(megabytes * MB, 2000 * MB, 100 * MB));
    }

    private Run clone(Terminal terminal) {
        failover.returning("/api/v1/clusters/orders/requests", RUNNING)
                .returning(
                        "/api/v1/requests/r-1",
                        copied(100),
                        copied(150),
                        copied(1000),
                        status(RequestStatus.State.DONE));
        return Run.in(Map.of(), Path.of("/nonexistent"), terminal, Run.words(command()));
    }

    @Test
    void redrawsProgressBarOnTerminal() {
        Run run = clone(new Terminal(100, false));

        assertThat(run.out())
                .contains(
                        "\r[##......................................] 5 %, 100 MB of 2000 MB, 100 MB/s, 19.0 s left\u001b[K\r[",
                        "] 50 %, 1000 MB of 2000 MB, 100 MB/s, 10.0 s left\u001b[K\r\u001b[Kdone in ");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void printsLineEveryTenPercentToFile() {
        Run run = clone(Terminal.plain());

        assertThat(run.out().lines().filter(line -> line.startsWith("cloning: ")))
                .containsExactly(
                        "cloning: 5 %, 100 MB of 2000 MB, 100 MB/s, 19.0 s left",
                        "cloning: 50 %, 1000 MB of 2000 MB, 100 MB/s, 10.0 s left");
    }

    @Test
    void sendsCloneToolInRequest() {
        failover.returning("/api/v1/clusters/orders/requests", status(RequestStatus.State.DONE));

        assertThat(clone("--from", "barman").code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(failover.requests().getLast()).contains("\"tool\":\"BARMAN\"");
        assertThat(clone("--without-barman").code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(failover.requests().getLast()).contains("\"tool\":\"PG_BASEBACKUP\"");
    }

    @Test
    void rejectsInvalidCloneTool() {
        assertThat(clone("--from", "tape").err())
                .contains("--from tape: expected pg_basebackup, pgbackrest, barman or command");
        Run both = clone("--without-barman", "--from", "pgbackrest");
        assertThat(both.code()).isEqualTo(ExitCode.BAD_CONFIG);
        assertThat(both.err()).contains("--without-barman and --from pgbackrest cannot be used together");
        assertThat(failover.requests()).isEmpty();
    }

    @Test
    void sendsCloneOptionsInRequest() {
        failover.returning("/api/v1/clusters/orders/requests", status(RequestStatus.State.DONE));

        Run run = clone("--upstream-node-id", "2", "-c", "--verify-backup", "--copy-external-config-files=pgdata");

        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(failover.requests().getFirst())
                .contains("\"upstream\":2", "\"fastCheckpoint\":true", "\"verify\":true", "\"PGDATA\"");
    }

    @Test
    void rejectsInvalidConfigFileDestination() {
        Run run = clone("--copy-external-config-files=elsewhere");

        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
        assertThat(run.err())
                .isEqualTo("pgbaton: --copy-external-config-files elsewhere: expected samepath or pgdata\n");
    }

    private Run clone(String... options) {
        return Run.line(command(), options);
    }

    private String command() {
        return "standby clone --cluster orders --node-id 3 --failover-url " + failover.url();
    }
}
