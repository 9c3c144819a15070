package io.pgbaton.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskProbeTest {

    @Test
    void leavesNoFileBehind(@TempDir Path wal) {
        assertThat(new DiskProbe(wal, Duration.ofMinutes(1)).isWritable()).isTrue();
        assertThat(wal).isEmptyDirectory();
    }

    @Test
    void failsIfFileCannotBeCreated(@TempDir Path directory) {
        assertThat(new DiskProbe(directory.resolve("missing"), Duration.ofMinutes(1)).isWritable())
                .isFalse();
    }

    /// Opening a named pipe blocks, like I/O to a stalled disk.
    @Test
    void failsWhileWriteIsBlocked(@TempDir Path wal) throws IOException, InterruptedException {
        Path pipe = wal.resolve(DiskProbe.FILE_NAME);
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        DiskProbe probe = new DiskProbe(wal, Duration.ofMillis(50));

        assertThat(probe.isWritable()).isFalse();
        assertThat(probe.isWritable()).isFalse();

        try (InputStream written = Files.newInputStream(pipe)) {
            assertThat(written.read()).isZero();
        }
    }
}
