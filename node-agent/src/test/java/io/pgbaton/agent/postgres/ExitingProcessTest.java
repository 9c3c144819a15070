package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A test cannot suspend a process while it exits, so a temporary directory simulates its entry in `/proc`.
class ExitingProcessTest {

    @Test
    void processWithoutWorkingDirectoryIsExitingBeforeItIsAZombie(@TempDir Path process) throws IOException {
        Files.writeString(process.resolve("stat"), "4711 (postgres) R 1 4711 4711 0 -1");
        assertThat(ServerProcesses.isExiting(process)).isTrue();

        Files.writeString(process.resolve("stat"), "4711 (postgres) Z 1 4711 4711 0 -1");
        assertThat(ServerProcesses.isExiting(process)).isTrue();
    }

    @Test
    void runningAndReapedProcessesAreNotExiting(@TempDir Path proc) {
        assertThat(ServerProcesses.isExiting(Path.of("/proc/self"))).isFalse();
        assertThat(ServerProcesses.isExiting(proc.resolve("4711"))).isFalse();
    }
}
