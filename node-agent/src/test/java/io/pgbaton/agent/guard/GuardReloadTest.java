package io.pgbaton.agent.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// SIGHUP makes the guard switch to a new agent once that is ready, or change nothing. The agents are stubs.
@Tag("agent")
class GuardReloadTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final TestGuard guard = new TestGuard();
    private final Path unready = guard.home().resolve("unready");

    @BeforeEach
    void keepUnready() throws IOException {
        Files.createFile(unready);
    }

    @AfterEach
    void tearDown() {
        guard.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash"})
    void replacesAgentWhenNewOneIsReadyAndReexecutesGuard(String shell) throws IOException {
        guard.start(shell);
        ProcessId old = guard.awaitAgent();
        long pid = guard.pid();
        Signal.HUP.sendTo(pid);
        ProcessId next = guard.awaitNextAgent();
        guard.awaitPolls(3);
        assertThat(guard.agent()).contains(old);

        Files.delete(unready);

        assertThat(guard.awaitAgentOtherThan(old)).isEqualTo(next);
        guard.awaitLogged("Restarting the guard");
        guard.awaitLogged("Supervising the running agent (pid " + next.pid() + ")");
        guard.awaitPolls(2);
        assertThat(guard.pid()).isEqualTo(pid);
        assertThat(old.isAlive()).isFalse();

        // the guard supervises the new agent and can be reloaded again
        Signal.KILL.sendTo(next.pid());
        ProcessId third = guard.awaitAgentOtherThan(next);
        Signal.HUP.sendTo(pid);
        guard.awaitAgentOtherThan(third);
        assertThat(guard.pid()).isEqualTo(pid);
    }

    @Test
    void handlesReloadSignalWhileRereadingScripts() throws Exception {
        Files.delete(unready);
        guard.start("dash");
        // reading from a FIFO blocks until the test writes to it
        Path program = guard.home().resolve("lib/guard-pipe.sh");
        assertThat(new ProcessBuilder("mkfifo", "-m", "666", program.toString())
                        .start()
                        .waitFor())
                .isZero();
        ProcessId old = guard.awaitAgent();
        Signal.HUP.sendTo(guard.pid());
        ProcessId second = guard.awaitAgentOtherThan(old);
        try (OutputStream written = Files.newOutputStream(program)) {
            // the next reload would block on the FIFO forever
            Files.delete(program);
            Signal.HUP.sendTo(guard.pid());
            written.write('\n');
        }
        guard.awaitAgentOtherThan(second);
    }

    /// The restart message is the guard's last log line before it re-executes, and the second one after `hold` is
    /// created.
    @Test
    void handlesReloadSignalJustBeforeReexec() throws IOException {
        Files.delete(unready);
        Path programs = Files.createDirectory(guard.home().resolve("programs"));
        Path hold = programs.resolve("hold");
        Path held = programs.resolve("held");
        Path date = Files.writeString(programs.resolve("date"), """
                #!/bin/sh
                cd "${0%/*}"
                if [ -e hold ] && ! mkdir first 2>/dev/null; then
                    mkdir held
                    while [ -e hold ]; do sleep 0.05; done
                fi
                exec /bin/date "$@"
                """);
        Files.setPosixFilePermissions(date, PosixFilePermissions.fromString("rwxr-xr-x"));
        OsUser.forServers().own(programs);
        guard.launch("env", "PATH=" + programs + ":/usr/sbin:/usr/bin:/sbin:/bin", "dash");
        guard.awaitPolls(2);
        ProcessId old = guard.awaitAgent();

        Files.createFile(hold);
        Signal.HUP.sendTo(guard.pid());
        await().atMost(TIMEOUT).until(() -> Files.exists(held));
        ProcessId second = guard.awaitAgentOtherThan(old);
        Signal.HUP.sendTo(guard.pid());
        Files.delete(hold);

        guard.awaitAgentOtherThan(second);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash"})
    void handlesReloadSignalAtFirstLineOfNewScript(String shell) throws IOException {
        Files.delete(unready);
        guard.start(shell);
        guard.awaitAgent();
        signalOnReexec(Signal.HUP);

        Signal.HUP.sendTo(guard.pid());

        await().atMost(TIMEOUT).until(() -> guard.logged().split("is taking over from", -1).length == 3);
        guard.lease(7, 500, 0);
        guard.awaitFenced(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash"})
    void stopsCleanlyOnSignalAtFirstLineOfNewScript(String shell) throws IOException {
        Files.delete(unready);
        guard.start(shell);
        ProcessId old = guard.awaitAgent();
        signalOnReexec(Signal.TERM);

        Signal.HUP.sendTo(guard.pid());

        await("the guard to exit").atMost(TIMEOUT).until(() -> guard.process().isEmpty());
        assertThat(guard.logged()).contains("Restarting the guard");
        assertThat(guard.watchdogWrites()).endsWith("V");
        assertThat(old.isAlive()).isFalse();
        assertThat(guard.agent()).isEmpty();
    }

    /// Patches the guard's scripts so that the first one it reads next sends it `signal` once, on its first line.
    private void signalOnReexec(Signal signal) throws IOException {
        String line = "mkdir '%s' 2>/dev/null && kill -%s $$\n"
                .formatted(guard.state().resolve("sent"), signal);
        for (String name : List.of("bin/pgbaton-guard", "lib/launch.sh")) {
            Path file = guard.home().resolve(name);
            // replace the file atomically, because the running shell has the old one open
            Path next = Files.copy(file, file.resolveSibling("next"), StandardCopyOption.COPY_ATTRIBUTES);
            Files.writeString(next, "#!/bin/sh\n" + line + Files.readString(file));
            Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    @Test
    void reloadSwitchesToUpgradedVersion() throws IOException {
        guard.start("dash");
        ProcessId old = guard.awaitAgent();
        long pid = guard.pid();

        guard.upgrade("next version");
        Signal.HUP.sendTo(pid);

        guard.awaitAgentOtherThan(old);
        guard.awaitLogged("next version");
        guard.awaitLogged("Restarting the guard");
        assertThat(guard.pid()).isEqualTo(pid);
    }

    @Test
    void invalidConfigurationAbortsReload() throws IOException {
        guard.start("dash");
        ProcessId agent = guard.awaitAgent();
        String good = Files.readString(guard.configuration());

        Files.writeString(guard.configuration(), "include 'gone.conf'\n", StandardOpenOption.APPEND);
        Signal.HUP.sendTo(guard.pid());
        guard.awaitLogged("Failed to reload: " + guard.configuration() + " is invalid");

        Files.writeString(guard.configuration(), good.replace("state_directory=", "state_directory=/other"));
        Signal.HUP.sendTo(guard.pid());
        guard.awaitLogged("Failed to reload: changing cluster, node_id, data_directory, state_directory");

        Files.writeString(guard.configuration(), good + "guard = off\n");
        Signal.HUP.sendTo(guard.pid());
        await().atMost(TIMEOUT).until(() -> guard.logged().split("requires a restart", -1).length == 3);

        // the agent's own parser is stricter
        Files.writeString(guard.configuration(), good);
        Files.createFile(guard.home().resolve("refuses"));
        Files.delete(unready);
        Signal.HUP.sendTo(guard.pid());
        guard.awaitLogged("stand-in: refused");
        guard.awaitPolls(3);

        assertThat(guard.agent()).contains(agent);
        assertThat(guard.logged()).doesNotContain("taking over", "Restarting the guard", ") exited");
    }

    @Test
    void reloadIsAbortedIfNewAgentDiesBeforeReady() {
        guard.start("dash");
        ProcessId agent = guard.awaitAgent();
        Signal.HUP.sendTo(guard.pid());
        ProcessId next = guard.awaitNextAgent();
        Signal.KILL.sendTo(next.pid());
        guard.awaitLogged("Failed to reload: the new agent (pid " + next.pid() + ") exited");
        guard.awaitPolls(3);
        assertThat(guard.agent()).contains(agent);
        assertThat(guard.logged()).doesNotContain("Restarting the guard");
    }

    @Test
    void newAgentTakesOverFromDeadOrStalledAgent() throws IOException {
        guard.start("dash");
        ProcessId first = guard.awaitAgent();
        Signal.HUP.sendTo(guard.pid());
        ProcessId second = guard.awaitNextAgent();
        Signal.KILL.sendTo(first.pid());
        guard.awaitLogged("The new agent (pid " + second.pid() + ") is taking over from pid " + first.pid());
        Files.delete(unready);
        assertThat(guard.awaitAgentOtherThan(first)).isEqualTo(second);
        guard.awaitLogged("Restarting the guard");

        Signal.STOP.sendTo(second.pid());
        Signal.HUP.sendTo(guard.pid());
        guard.awaitAgentOtherThan(second);
        assertThat(second.isAlive()).isFalse();
    }

    @Test
    void killingGuardDuringReloadLeavesOneAgent() throws IOException {
        guard.start("dash");
        ProcessId agent = guard.awaitAgent();
        Signal.HUP.sendTo(guard.pid());
        ProcessId next = guard.awaitNextAgent();
        guard.killGuard();
        assertThat(next.isAlive()).isTrue();

        guard.start("dash");

        await().atMost(TIMEOUT).until(() -> !next.isAlive());
        Files.delete(unready);
        guard.awaitPolls(3);
        assertThat(guard.agent()).contains(agent);
    }

    @Test
    void stopDuringReloadStopsBothAgents() {
        guard.start("dash");
        ProcessId agent = guard.awaitAgent();
        Signal.HUP.sendTo(guard.pid());
        ProcessId next = guard.awaitNextAgent();
        Signal.TERM.sendTo(guard.pid());
        await("the guard to exit").atMost(TIMEOUT).until(() -> guard.process().isEmpty());
        assertThat(agent.isAlive()).isFalse();
        assertThat(next.isAlive()).isFalse();
    }

    /// Simulates an interrupted upgrade: the guard keeps running its old code.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void doesNotReexecMissingOrInvalidScript(boolean missing) throws IOException {
        guard.start("dash");
        ProcessId agent = guard.awaitAgent();
        Files.delete(unready);
        String script = missing ? "lib/guard-loop.sh" : "lib/guard-lease.sh";
        if (missing) {
            Files.delete(guard.home().resolve(script));
        } else {
            Files.writeString(guard.home().resolve(script), "fence() {\n");
        }
        Signal.HUP.sendTo(guard.pid());
        guard.awaitAgentOtherThan(agent);
        guard.awaitLogged(script + " is not a valid shell script");
        guard.lease(7, 500, 0);
        guard.awaitFenced(7);
    }
}
