package io.pgbaton.agent.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.state.GuardFence;
import io.pgbaton.agent.state.StateFileException;
import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the files that the agent and the guard exchange.
class GuardFilesTest {

    private static final PostgresPrograms PROGRAMS = new PostgresPrograms(Optional.empty(), Map.of());

    @TempDir
    private Path state = Path.of("");

    @Test
    void missingFenceFileMeansNoFence() {
        assertThat(new GuardFence(state).read()).isEqualTo(Term.NONE);
    }

    @Test
    void readsGuardFence() throws IOException {
        Files.writeString(state.resolve("fenced"), "term=17\n");
        assertThat(new GuardFence(state).read()).isEqualTo(new Term(17));
    }

    @Test
    void corruptFenceFileFails() throws IOException {
        for (String broken : List.of("", "term=\n", "term=-1\n", "term=x\n", "fenced=3\n")) {
            Files.writeString(state.resolve("fenced"), broken);
            assertThatThrownBy(() -> new GuardFence(state).read())
                    .isInstanceOf(StateFileException.class)
                    .hasMessageContaining("fenced");
        }
    }

    @Test
    void startRequestHasOneArgumentPerLine() {
        StartRequest request = new StartRequest(
                4, "b00t", 1200, Map.of("LC_ALL", "C"), List.of("pg_ctl", "start", "-o", "-p 5433 -c \"a b\""));
        assertThat(request.format()).isEqualTo("""
                        id=4
                        boot=b00t
                        deadline=1200
                        env=LC_ALL=C
                        arg=pg_ctl
                        arg=start
                        arg=-o
                        arg=-p 5433 -c "a b"
                        end
                        """);
    }

    @Test
    void rejectsArgumentWithLineBreak() {
        StartRequest request = new StartRequest(4, "b00t", 1200, Map.of(), List.of("pg_ctl", "a\nend"));
        assertThatThrownBy(request::format).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void failsIfGuardIsNotRunning() {
        assertThatThrownBy(() -> Guard.requireRunning(state, Path.of("/data"), PROGRAMS))
                .isInstanceOf(AgentConfigException.class)
                .hasMessage("guard is on, but no guard is running for " + state
                        + ". Start the agent with bin/pgbaton-agent, which starts the guard, or set guard = off.");
    }

    @Test
    void ignoresStalePidFile() throws IOException {
        // the pid of this process, but a different start time
        Files.writeString(
                state.resolve("guard.pid"),
                "pid=" + ProcessHandle.current().pid() + "\nstart=1\ndata_directory=/data\n");
        assertThatThrownBy(() -> Guard.requireRunning(state, Path.of("/data"), PROGRAMS))
                .hasMessageContaining("no guard is running");
    }

    @Test
    void rejectsGuardOfAnotherDataDirectory() throws IOException {
        try (TestGuard guard = new TestGuard()) {
            guard.start("dash");
            assertThatThrownBy(() -> Guard.requireRunning(guard.state(), Path.of("/elsewhere"), PROGRAMS))
                    .isInstanceOf(AgentConfigException.class)
                    .hasMessageContaining(guard.data() + ", but data_directory is /elsewhere");
        }
    }
}
