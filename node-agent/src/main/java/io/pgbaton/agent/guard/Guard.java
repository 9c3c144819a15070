package io.pgbaton.agent.guard;

import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.agent.postgres.ServerStarter;
import io.pgbaton.agent.state.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Client for the guard process of this state directory (rules L3, L5, L6). The guard starts PostgreSQL, so that
/// the server is not a child of the agent, and kills it when the lease expires. The guard may restart with a new
/// pid.
public final class Guard implements ServerStarter {

    private static final Duration POLL = Duration.ofMillis(20);
    /// Extra time for the guard to write its response after the command exits.
    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Path UPTIME = Path.of("/proc/uptime");

    private final Path stateDirectory;
    private final PostgresPrograms programs;
    private final AtomicLong ids = new AtomicLong(System.currentTimeMillis());

    private Guard(Path stateDirectory, PostgresPrograms programs) {
        this.stateDirectory = stateDirectory;
        this.programs = programs;
    }

    /// Returns the guard that started this agent, and fails if there is none. Without a guard, an agent that dies
    /// would leave a writable server behind.
    public static Guard requireRunning(Path stateDirectory, Path dataDirectory, PostgresPrograms programs) {
        GuardProcess process = GuardProcess.of(stateDirectory)
                .orElseThrow(() -> new AgentConfigException("guard is on, but no guard is running for " + stateDirectory
                        + ". Start the agent with bin/pgbaton-agent, which starts the guard, or set guard = off."));
        if (!process.dataDirectory().normalize().equals(dataDirectory)) {
            throw new AgentConfigException("The guard (pid " + process.pid() + ") is watching "
                    + process.dataDirectory() + ", but data_directory is " + dataDirectory
                    + ". Stop the guard and the agent, then start them again.");
        }
        return new Guard(stateDirectory, programs);
    }

    /// Signals the guard to read the lease file. Call this after writing a lease and before `pg_promote`.
    ///
    /// @return false if no guard is running or the signal could not be sent
    public boolean wake() {
        return GuardProcess.of(stateDirectory).filter(GuardProcess::wake).isPresent();
    }

    /// Arms the guard: it then kills a writable server without a lease file within one poll interval. Until the
    /// first call or the first lease, the agent can take over a running primary.
    public void arm() throws IOException {
        Path armed = stateDirectory.resolve("armed");
        if (!Files.exists(armed)) {
            DurableFiles.replace(armed, "");
        }
    }

    /// Has the guard run the start command and waits for it to exit. Also arms the guard, because pgbaton always
    /// starts a server as a standby (rule L5).
    @Override
    public PostgresPrograms.Result run(List<String> command, Duration timeout) {
        long id = ids.incrementAndGet();
        try {
            arm();
            StartRequest request = new StartRequest(
                    id, boot(), uptimeMillis() + timeout.toMillis(), programs.environment(), programs.resolve(command));
            DurableFiles.replace(stateDirectory.resolve("start.request"), request.format());
            wake();
            return awaitResponse(id, timeout);
        } catch (IOException | IllegalArgumentException e) {
            return new PostgresPrograms.Result(-1, "cannot send the start request to the guard: " + e.getMessage());
        }
    }

    private PostgresPrograms.Result awaitResponse(long id, Duration timeout) throws IOException {
        long deadline = System.nanoTime() + timeout.plus(GRACE).toNanos();
        while (System.nanoTime() < deadline && !Thread.currentThread().isInterrupted()) {
            Optional<Integer> status = statusOf(id);
            if (status.isPresent()) {
                return new PostgresPrograms.Result(status.get(), output());
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        Files.deleteIfExists(stateDirectory.resolve("start.request"));
        return new PostgresPrograms.Result(
                -1,
                GuardProcess.of(stateDirectory).isEmpty()
                        ? "no guard is running for " + stateDirectory + "; the service manager should restart it"
                        : "the guard did not respond within " + timeout.toSeconds() + " s");
    }

    private Optional<Integer> statusOf(long id) throws IOException {
        Path response = stateDirectory.resolve("start.answer");
        if (!Files.exists(response)) {
            return Optional.empty();
        }
        List<String> lines = Files.readAllLines(response);
        return lines.size() == 2
                        && lines.getFirst().equals("id=" + id)
                        && lines.getLast().startsWith("status=")
                ? Optional.of(Integer.parseInt(lines.getLast().substring("status=".length())))
                : Optional.empty();
    }

    private String output() throws IOException {
        Path output = stateDirectory.resolve("start.output");
        return Files.exists(output) ? Files.readString(output) : "";
    }

    private static String boot() throws IOException {
        return Files.readString(BOOT).strip();
    }

    private static long uptimeMillis() throws IOException {
        String seconds = Files.readString(UPTIME).split(" ", 2)[0];
        return Math.round(Double.parseDouble(seconds) * 1000);
    }
}
