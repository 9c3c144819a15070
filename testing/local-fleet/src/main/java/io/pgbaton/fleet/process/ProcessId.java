package io.pgbaton.fleet.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Identifies a process uniquely. A PID can be reused, but not together with the start time (in ticks since boot,
/// from `/proc`).
public record ProcessId(long pid, long startTicks) {

    /// Returns the process that currently has this PID.
    public static Optional<ProcessId> of(long pid) {
        return statOf(pid).map(stat -> new ProcessId(pid, stat.startTicks()));
    }

    /// Returns the process that `file` identifies as "pid start", if it is running.
    public static Optional<ProcessId> in(Path file) {
        try {
            String[] fields = Files.readString(file).strip().split(" ", -1);
            return Optional.of(new ProcessId(Long.parseLong(fields[0]), Long.parseLong(fields[1])))
                    .filter(ProcessId::isAlive);
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /// Whether the process is running. A zombie is treated as dead.
    public boolean isAlive() {
        return statOf(pid)
                .filter(stat -> stat.startTicks() == startTicks && !stat.state().equals("Z"))
                .isPresent();
    }

    /// Returns all processes in the session that this process leads. That excludes descendants that created a new
    /// session.
    public List<Long> session() {
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            return processes
                    .map(entry -> entry.getFileName().toString())
                    .filter(name -> Character.isDigit(name.charAt(0)))
                    .map(Long::valueOf)
                    .filter(member ->
                            statOf(member).filter(stat -> stat.session() == pid).isPresent())
                    .toList();
        } catch (IOException e) {
            return List.of(pid);
        }
    }

    public void send(Signal signal) {
        if (isAlive()) {
            signal.sendTo(pid);
        }
    }

    private record Stat(String state, long session, long startTicks) {}

    private static Optional<Stat> statOf(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            // The second field is the command name in parentheses, and may contain any character.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return Optional.of(new Stat(fields[0], Long.parseLong(fields[3]), Long.parseLong(fields[19])));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
