package io.pgbaton.fleet.process;

import io.pgbaton.fleet.FleetException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The accumulated CPU time and the current resident memory of a process.
public record ProcessUsage(double cpuSeconds, double residentMib) {

    /// Linux reports CPU time in hundredths of a second on every architecture.
    private static final double TICKS_PER_SECOND = 100;

    public static ProcessUsage of(ProcessId process) {
        Path entry = Path.of("/proc", Long.toString(process.pid()));
        try {
            String stat = Files.readString(entry.resolve("stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            double cpu = (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
            double kib = Files.readAllLines(entry.resolve("status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .findFirst()
                    .orElse(0);
            return new ProcessUsage(cpu, kib / 1024);
        } catch (IOException e) {
            throw new FleetException("Process " + process.pid() + " has exited", e);
        }
    }
}
