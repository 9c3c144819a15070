package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.FleetException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Saturates the CPUs and the disk that all simulated hosts share.
final class HostLoad implements AutoCloseable {

    /// Each loop also ends when this JVM is killed.
    private static final String LOOP = "while [ -d /proc/$PPID ]; do %s; done";

    private final List<Process> processes = new ArrayList<>();

    private HostLoad() {}

    static HostLoad onCpu(int loopsPerCore) {
        HostLoad load = new HostLoad();
        for (int i = 0; i < loopsPerCore * Runtime.getRuntime().availableProcessors(); i++) {
            load.with(List.of("sh", "-c", LOOP.formatted(":")));
        }
        return load;
    }

    HostLoad writingTo(Path file) {
        return with(List.of(
                "sh", "-c", LOOP.formatted("dd if=/dev/zero of=\"$0\" bs=1M count=256 conv=fsync"), file.toString()));
    }

    /// Starts `command` in its own session, so that the scheduler does not treat the whole load as one process.
    HostLoad with(List<String> command) {
        try {
            processes.add(new ProcessBuilder(
                            Stream.concat(Stream.of("setsid"), command.stream()).toList())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start());
            return this;
        } catch (IOException e) {
            close();
            throw new FleetException("Cannot start the load: " + e.getMessage(), e);
        }
    }

    boolean isRunning() {
        return processes.stream().allMatch(Process::isAlive);
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
    }
}
