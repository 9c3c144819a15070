package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `daemon start` and `daemon stop` with stub commands. The cluster tests start a real agent.
class DaemonTest {

    private static final String UNUSED_ADDRESS = ClosedPort.FIRST.address();

    @AutoClose
    private final StubService agent = new StubService();

    @TempDir
    private Path directory;

    private Run daemon(String listen, String start, String stop, String... arguments) throws IOException {
        Path conf = Files.writeString(
                directory.resolve("agent.conf"),
                "cluster = orders\nnode_id = 2\nhttp_listen = '%s'\nagent_service_start_command = '%s'\nagent_service_stop_command = '%s'\n"
                        .formatted(listen, start, stop));
        return Run.of(Stream.concat(Stream.of("daemon", "-f", conf.toString()), Stream.of(arguments))
                .toArray(String[]::new));
    }

    private String agentAddress() {
        return agent.url().substring("http://".length());
    }

    @Test
    void dryRunPrintsCommand() throws IOException {
        Run run = daemon(UNUSED_ADDRESS, "touch ''" + directory.resolve("ran") + "''", "", "start", "--dry-run");

        assertThat(run.out())
                .isEqualTo("would run: touch '" + directory.resolve("ran") + "'\ndry run: nothing was changed\n");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    @Test
    void defaultsToSystemdUnit() throws IOException {
        assertThat(daemon(UNUSED_ADDRESS, "", "", "start", "--dry-run").out())
                .startsWith("would run: systemctl start pgbaton-agent\n");
    }

    @Test
    void startFailsIfAgentIsRunning() throws IOException {
        Run run = daemon(agentAddress(), "touch " + directory.resolve("ran"), "", "start");

        assertThat(run.err())
                .isEqualTo("pgbaton: the agent of node 2 on this host is already running at " + agent.url() + "\n");
        assertThat(run.code()).isEqualTo(ExitCode.AGENT_SERVICE);
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    @Test
    void stopFailsIfAgentIsNotRunning() throws IOException {
        Run run = daemon(UNUSED_ADDRESS, "", "touch " + directory.resolve("ran"), "stop");

        assertThat(run.err())
                .isEqualTo("pgbaton: the agent of node 2 on this host is not running: no response from http://"
                        + UNUSED_ADDRESS + "\n");
        assertThat(run.code()).isEqualTo(ExitCode.AGENT_SERVICE);
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    @Test
    void stopOnPrimaryRequiresForce() throws IOException {
        agent.returning("/liveness", Map.of()).returning("/primary", Map.of());

        Run refused = daemon(agentAddress(), "", "true", "stop", "--dry-run");
        Run forced = daemon(agentAddress(), "", "true", "stop", "--dry-run", "--force");

        assertThat(refused.err())
                .contains("manages the primary", "pgbaton standby switchover", "--force")
                .hasLineCount(1);
        assertThat(refused.code()).isEqualTo(ExitCode.BAD_CONFIG);
        assertThat(forced.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void reportsLastOutputLineOfFailedCommand() throws IOException {
        Run run = daemon(UNUSED_ADDRESS, "echo no; echo Unit not found. >&2; exit 5", "", "start");

        assertThat(run.err())
                .isEqualTo(
                        "pgbaton: \"echo no; echo Unit not found. >&2; exit 5\" exited with status 5: Unit not found.\n");
        assertThat(run.code()).isEqualTo(ExitCode.AGENT_SERVICE);
    }

    @Test
    void startTimesOutIfAgentNeverResponds() throws IOException {
        Run run = daemon(UNUSED_ADDRESS, "true", "", "start", "--wait", "1");

        assertThat(run.err())
                .contains("did not respond at http://" + UNUSED_ADDRESS + " within 1 s")
                .hasLineCount(1);
        assertThat(run.code()).isEqualTo(ExitCode.AGENT_SERVICE);
        assertThat(daemon(UNUSED_ADDRESS, "true", "", "start", "--no-wait").code())
                .isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void requiresConfigurationFile() {
        assertThat(Run.of("daemon", "stop").err())
                .contains("run this command on the node's host")
                .hasLineCount(1);
    }

    @Test
    void printsResultAsJson() throws IOException {
        assertThat(daemon(UNUSED_ADDRESS, "true", "", "start", "--dry-run", "--json")
                        .out())
                .contains("\"agent\" : \"stopped\"", "\"command\" : \"true\"", "\"dryRun\" : true");
    }
}
