package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.FleetException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Runs processes that each saturate one CPU until this object is closed. If the JVM dies first, they exit within
/// about two seconds.
final class CpuLoad implements AutoCloseable {

    /// Spins for as long as the process whose PID is the first argument exists.
    private static final String BUSY_LOOP =
            "while [ -d /proc/$1 ]; do i=0; while [ $i -lt 100000 ]; do i=$((i+1)); done; done";

    private final List<Process> processes = new ArrayList<>();

    private CpuLoad() {}

    /// Starts the processes. For `commandPrefix`, see [io.pgbaton.fleet.hosts.NetworkNamespace#entrance].
    static CpuLoad of(int processes, List<String> commandPrefix) {
        List<String> command = new ArrayList<>(commandPrefix);
        command.addAll(whileAlive(ProcessHandle.current()));
        CpuLoad load = new CpuLoad();
        try {
            for (int number = 0; number < processes; number++) {
                load.processes.add(new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start());
            }
            return load;
        } catch (IOException e) {
            load.close();
            throw new FleetException("Cannot start the CPU load: " + e.getMessage(), e);
        }
    }

    static List<String> whileAlive(ProcessHandle owner) {
        return List.of("sh", "-c", BUSY_LOOP, "busy", Long.toString(owner.pid()));
    }

    List<ProcessHandle> processes() {
        return processes.stream().map(Process::toHandle).toList();
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
    }
}
