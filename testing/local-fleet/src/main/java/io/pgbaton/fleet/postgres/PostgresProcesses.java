package io.pgbaton.fleet.postgres;

import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The processes of one data directory, identified by their working directory. This is reliable, whereas a PID file
/// may name an unrelated process.
public record PostgresProcesses(Path dataDirectory) {

    /// Returns the postmaster and all backends, including orphaned ones.
    public List<Long> all() {
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            return processes
                    .filter(entry ->
                            Character.isDigit(entry.getFileName().toString().charAt(0)))
                    .filter(this::runsInDataDirectory)
                    .map(entry -> Long.valueOf(entry.getFileName().toString()))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /// Returns the postmaster if it is running.
    public Optional<Long> postmaster() {
        return lockHolder()
                .filter(this::runsInDataDirectory)
                .map(process -> Long.valueOf(process.getFileName().toString()));
    }

    /// Returns the WAL receiver of a standby.
    public Optional<Long> receiver() {
        return withTitle("walreceiver").stream().findFirst();
    }

    /// Returns the processes whose title, as shown by `ps`, contains `text`.
    public List<Long> withTitle(String text) {
        return all().stream().filter(pid -> titleOf(pid).contains(text)).toList();
    }

    /// Sends `signal` to all processes with one command.
    public void signalAll(Signal signal) {
        signal.sendTo(all());
    }

    /// Waits until a dead postmaster has been reaped. Until then its PID exists, so PostgreSQL treats its lock
    /// files as in use. The init process of a container may take seconds to reap it.
    void awaitReaped(Duration timeout) {
        lockHolder()
                .filter(process -> !runsInDataDirectory(process))
                .ifPresent(process -> Deadline.in(timeout).await(() -> !isZombie(process)));
    }

    private static String titleOf(long pid) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), "cmdline"));
        } catch (IOException _) {
            // The process has exited.
            return "";
        }
    }

    private Optional<Path> lockHolder() {
        try (Stream<String> lines = Files.lines(dataDirectory.resolve("postmaster.pid"))) {
            return lines.findFirst().map(line -> Path.of("/proc", line.strip()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static boolean isZombie(Path process) {
        try {
            String stat = Files.readString(process.resolve("stat"));
            return stat.startsWith("Z", stat.lastIndexOf(')') + 2);
        } catch (IOException e) {
            return false;
        }
    }

    /// A zombie has no working directory, so it is treated as exited.
    private boolean runsInDataDirectory(Path process) {
        try {
            return Files.readSymbolicLink(process.resolve("cwd")).equals(dataDirectory);
        } catch (IOException e) {
            return false;
        }
    }
}
