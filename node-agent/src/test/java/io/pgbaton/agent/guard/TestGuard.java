package io.pgbaton.agent.guard;

import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.state.GuardFence;
import io.pgbaton.fleet.process.OsUser;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Runs the real `pgbaton-guard` with a stub agent: a shell script that writes its pid and, while the file `lively`
/// exists, uses a little CPU. The watchdog is a regular file that receives one character per poll.
final class TestGuard implements AutoCloseable {

    private static final Path SOURCES = Path.of("..", "distribution", "src");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String STUB_AGENT = """
            [ "${1:-}" != --check-start ] || exit 0
            home=$(dirname "$(dirname "$(readlink -f "$0")")")
            . "$home/lib/guard-proc.sh"
            stat_of $$
            printf '%s %s\\n' "$$" "$started" >"$PGBATON_AGENT_PID_FILE"
            echo "stand-in $$ of $*"
            if [ -e "$home/refuses" ]; then
                echo 'stand-in: refused' >&2
                exit 1
            fi
            state=${PGBATON_AGENT_PID_FILE%/*}
            if [ "$1" = --take-over ]; then
                while [ -e "$home/unready" ]; do sleep 0.1; done
                mv "$state/agent.next" "$state/agent.ready"
                read -r pid began <"$state/agent.pid"
                while alive "$pid" "$began"; do sleep 0.02; done
                mv "$state/agent.ready" "$state/agent.pid"
            fi
            while [ -e "$home/lively" ]; do
                turns=0
                while [ "$turns" -lt 3000 ]; do turns=$((turns + 1)); done
                sleep 0.1
            done
            exec sleep 600
            """;

    /// A keeper that exited would interrupt the guard with a signal at an arbitrary moment.
    private static final String STUB_KEEPER = """
            state=${1%/*}/state
            echo "$$" >>"${1%/*}/keepers"
            while kill -0 "$2" 2>/dev/null; do
                [ ! -e "${1%/*}/home/renews" ] || echo "$$" >"$(cat "$state/runtime")/keeper.pid"
                sleep 0.2
            done
            """;

    private final Path directory = TestDirectories.temporary("guard");
    private final List<Process> started = new ArrayList<>();
    private final Path data;

    TestGuard() {
        this(Path.of(""));
    }

    /// Guards `data`. If the path is empty, creates a fake data directory.
    TestGuard(Path data) {
        this.data = data.toString().isEmpty() ? directory.resolve("data") : data;
        try {
            copy(SOURCES.resolve("bin"), directory.resolve("home/bin"));
            copy(SOURCES.resolve("sh"), directory.resolve("home/lib"));
            Files.writeString(directory.resolve("home/lib/agent.sh"), STUB_AGENT);
            Files.writeString(directory.resolve("home/lib/keeper.sh"), STUB_KEEPER);
            Files.createFile(directory.resolve("home/lively"));
            Files.createSymbolicLink(installed(), home());
            Files.createFile(watchdog());
            if (this.data.startsWith(directory)) {
                Files.createDirectory(this.data);
                Files.writeString(this.data.resolve("PG_VERSION"), "15\n");
            }
            Files.writeString(configuration(), """
                    # hand-written style
                    include 'who.conf'
                    Data_Directory = '%s' # quoted
                    state_directory=%s
                    watchdog = '%s'
                    shutdown_check_timeout = 20s
                    """.formatted(this.data, state(), watchdog()));
            Files.writeString(directory.resolve("who.conf"), "cluster='orders'\nnode_id=1\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        OsUser.forServers().own(directory);
    }

    Path home() {
        return directory.resolve("home");
    }

    /// The symbolic link through which the guard is started, like `/opt/pgbaton`.
    private Path installed() {
        return directory.resolve("installed");
    }

    /// Installs a second version, whose agent prints `text`, and points the link to it.
    void upgrade(String text) throws IOException {
        Path next = directory.resolve("next");
        copy(home().resolve("bin"), next.resolve("bin"));
        copy(home().resolve("lib"), next.resolve("lib"));
        Files.writeString(next.resolve("lib/agent.sh"), STUB_AGENT.replace("echo \"stand-in", "echo \"" + text));
        Path link = Files.createSymbolicLink(directory.resolve("installed.new"), next);
        Files.move(link, installed(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    Path data() {
        return data;
    }

    Path state() {
        return directory.resolve("state");
    }

    Path configuration() {
        return directory.resolve("agent.conf");
    }

    private Path watchdog() {
        return directory.resolve("watchdog");
    }

    /// Starts a guard in `shell` and waits until it is polling.
    void start(String... shell) {
        launch(shell);
        await("a guard that polls").atMost(TIMEOUT).until(() -> process().isPresent() && agent().isPresent());
        awaitPolls(1);
    }

    Process launch(String... shell) {
        // a shell cannot trap a signal that was ignored at startup, as HUP is under nohup
        List<String> text = new ArrayList<>(List.of("env", "--default-signal=HUP"));
        text.addAll(List.of(shell));
        text.addAll(List.of(
                installed().resolve("bin/pgbaton-guard").toString(),
                "-f",
                configuration().toString()));
        try {
            Process process = new ProcessBuilder(OsUser.forServers().command(text))
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                    .start();
            started.add(process);
            return process;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    java.util.Optional<GuardProcess> process() {
        return GuardProcess.of(state());
    }

    long pid() {
        return process().orElseThrow().pid();
    }

    /// Returns the running stub agent.
    java.util.Optional<ProcessId> agent() {
        return ProcessId.in(state().resolve("agent.pid"));
    }

    /// Returns whether each stub keeper that was started is still running, oldest first.
    List<Boolean> keepers() {
        return read(directory.resolve("keepers"))
                .lines()
                .map(pid -> Files.exists(Path.of("/proc", pid, "exe")))
                .toList();
    }

    /// Waits for the agent that is about to take over.
    ProcessId awaitNextAgent() {
        Path named = state().resolve("agent.next");
        await("the next agent").atMost(TIMEOUT).until(() -> ProcessId.in(named).isPresent());
        return ProcessId.in(named).orElseThrow();
    }

    void awaitLogged(String text) {
        await(text).atMost(TIMEOUT).until(() -> logged().contains(text));
    }

    ProcessId awaitAgent() {
        await("an agent").atMost(TIMEOUT).until(() -> agent().isPresent());
        return agent().orElseThrow();
    }

    ProcessId awaitAgentOtherThan(ProcessId old) {
        await("another agent")
                .atMost(TIMEOUT)
                .until(() -> agent().filter(now -> !now.equals(old)).isPresent());
        return agent().orElseThrow();
    }

    void killGuard() {
        long pid = pid();
        Signal.KILL.sendTo(pid);
        await("the guard to exit").atMost(TIMEOUT).until(() -> process().isEmpty());
    }

    /// Waits for further polls, and wakes the guard to skip the pauses between them.
    void awaitPolls(int more) {
        long before = polls();
        await(more + " polls").atMost(TIMEOUT).until(() -> {
            process().ifPresent(GuardProcess::wake);
            return polls() >= before + more;
        });
    }

    /// Returns everything that the guard has written to the watchdog.
    String watchdogWrites() {
        return read(watchdog());
    }

    private long polls() {
        return watchdogWrites().length();
    }

    static long uptimeMillis() {
        return Math.round(Double.parseDouble(read(Path.of("/proc/uptime")).split(" ", 2)[0]) * 1000);
    }

    static String bootId() {
        return read(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    }

    /// Writes a lease whose two routes expire `kafkaMillis` and `peerMillis` from now.
    void lease(long term, long kafkaMillis, long peerMillis) {
        long now = uptimeMillis();
        leaseFile("""
                boot=%s
                term=%d
                bus=%d
                peer=%d
                kill_before=300
                data_directory=%s
                """.formatted(bootId(), term, now + kafkaMillis, now + peerMillis, data));
    }

    void leaseFile(String text) {
        try {
            Path next = state().resolve("lease.new");
            Files.writeString(next, text);
            Files.move(
                    next,
                    state().resolve("lease"),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void awaitFenced(long term) {
        await("the fence of term " + term)
                .atMost(TIMEOUT)
                .until(() -> new GuardFence(state()).read().value() == term && !Files.exists(state().resolve("lease")));
    }

    Path log() {
        return directory.resolve("guard.log");
    }

    String logged() {
        return read(log());
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            return "";
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    @Override
    public void close() {
        process().ifPresent(guard -> Signal.KILL.sendTo(guard.pid()));
        started.forEach(Process::destroyForcibly);
        try {
            for (Process process : started) {
                process.waitFor(30, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        agent().ifPresent(agent -> agent.send(Signal.KILL));
        TestDirectories.delete(directory);
    }
}
