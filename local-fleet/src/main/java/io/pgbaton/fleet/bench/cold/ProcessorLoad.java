package io.pgbaton.fleet.bench.cold;

import io.pgbaton.fleet.FleetException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Runs processes that each saturate one CPU until this object is closed. If the JVM dies first, they exit within
/// about two seconds.
final class ProcessorLoad implements AutoCloseable {

    /// Spins for as long as the process whose PID is the first argument exists.
    private static final String BUSY =
            "while [ -d /proc/$1 ]; do i=0; while [ $i -lt 100000 ]; do i=$((i+1)); done; done";

    private final List<Process> processes = new ArrayList<>();

    private ProcessorLoad() {}

    /// Starts the processes. For `commandPrefix`, see [io.pgbaton.fleet.hosts.NetworkNamespace#entrance].
    static ProcessorLoad of(int processes, List<String> entrance) {
        List<String> words = new ArrayList<>(entrance);
        words.addAll(whileAlive(ProcessHandle.current()));
        ProcessorLoad load = new ProcessorLoad();
        try {
            for (int number = 0; number < processes; number++) {
                load.processes.add(new ProcessBuilder(words)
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
        return List.of("sh", "-c", BUSY, "busy", Long.toString(owner.pid()));
    }

    List<ProcessHandle> processes() {
        return processes.stream().map(Process::toHandle).toList();
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
    }
}
