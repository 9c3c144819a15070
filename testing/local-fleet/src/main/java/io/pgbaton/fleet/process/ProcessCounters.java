package io.pgbaton.fleet.process;

import io.pgbaton.fleet.FleetException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// How many threads a process has, and how often they have woken up and made a read(2) system call. The wakeups of
/// threads that have ended are not included.
public record ProcessCounters(int threads, long wakeups, long reads) {

    public static ProcessCounters of(ProcessId process) {
        Path entry = Path.of("/proc", Long.toString(process.pid()));
        try (Stream<Path> tasks = Files.list(entry.resolve("task"))) {
            List<Path> threads = tasks.toList();
            long wakeups = threads.stream()
                    .mapToLong(thread -> counter(thread.resolve("status"), "voluntary_ctxt_switches:"))
                    .sum();
            return new ProcessCounters(threads.size(), wakeups, counter(entry.resolve("io"), "syscr:"));
        } catch (IOException e) {
            throw new FleetException("Process " + process.pid() + " has exited", e);
        }
    }

    private static long counter(Path file, String label) {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(line -> line.startsWith(label))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (IOException e) {
            if (Files.exists(file)) {
                throw new FleetException("Cannot read " + file + ": " + e.getMessage(), e);
            }
            return 0;
        }
    }
}
