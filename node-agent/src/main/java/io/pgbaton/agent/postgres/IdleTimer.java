package io.pgbaton.agent.postgres;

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
        return new IdleTimer(() -> ProcessFiles.serverProcesses(directory)
                .filter(child -> ProcessFiles.read(child.pid(), "cmdline").contains(": checkpointer")));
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
        String status = ProcessFiles.read(process.pid(), "status");
        List<String> switches = status.lines()
                .filter(line -> line.startsWith("voluntary_ctxt_switches") && status.contains("(disk sleep)"))
                .toList();
        return ProcessFiles.read(process.pid(), "io") + process.info().totalCpuDuration() + switches;
    }
}
