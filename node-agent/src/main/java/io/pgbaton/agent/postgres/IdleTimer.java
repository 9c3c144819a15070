package io.pgbaton.agent.postgres;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Detects whether processes are working, from the kernel's counters of their I/O and CPU time. It gives a timeout
/// to work whose duration depends on the size of the database.
final class IdleTimer {
    private static final long SAMPLE_NANOS = Duration.ofMillis(500).toNanos();

    private final Supplier<Stream<ProcessHandle>> processes;
    private List<String> counters = List.of();
    private long sampledAt = System.nanoTime();
    private long activeAt = sampledAt;

    IdleTimer(Supplier<Stream<ProcessHandle>> processes) {
        this.processes = processes;
    }

    /// Watches the checkpointer, which does the work of a shutdown.
    static IdleTimer ofCheckpointer(DataDirectory directory) {
        return new IdleTimer(
                () -> directory.postmaster().flatMap(postmaster -> ProcessHandle.of(postmaster.pid())).stream()
                        .flatMap(ProcessHandle::children)
                        .filter(child -> read(child, "cmdline").contains(": checkpointer")));
    }

    boolean isIdleFor(Duration timeout) {
        long now = System.nanoTime();
        if (now - sampledAt >= SAMPLE_NANOS) {
            sampledAt = now;
            List<String> current = processes.get().map(IdleTimer::countersOf).toList();
            if (!current.equals(counters)) {
                counters = current;
                activeAt = now;
            }
        }
        return now - activeAt >= timeout.toNanos();
    }

    /// A series of `fsync` calls shows only in the context switches of a process that waits for the disk.
    private static String countersOf(ProcessHandle process) {
        String status = read(process, "status");
        List<String> switches = status.lines()
                .filter(line -> line.startsWith("voluntary_ctxt_switches") && status.contains("(disk sleep)"))
                .toList();
        return read(process, "io") + process.info().totalCpuDuration() + switches;
    }

    private static String read(ProcessHandle process, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return ""; // The process has exited.
        }
    }
}
