package io.pgbaton.contracts.vitals;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BinariesTest {

    @TempDir
    Path directory;

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void stop() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void listsOnlyReplacedCode() {
        assertThat(Binaries.replacedIn("""
                7f00-7f01 r--p 00000000 fe:00 11     /usr/lib/libssl.so.3 (deleted)
                7f01-7f02 r-xp 0001f000 fe:00 11     /usr/lib/libssl.so.3 (deleted)
                7f02-7f03 r-xp 0001f000 fe:00 12     /usr/lib/libc.so.6
                7f03-7f04 rw-s 00000000 00:01 13     /dev/zero (deleted)
                """)).containsExactly("libssl.so.3");
    }

    @Test
    void findsProgramThatAnUpdateReplaced() throws IOException {
        Path program = install("old");
        long pid = start(program);
        assertThat(Binaries.of(pid, Optional.of(program)).needRestart()).isFalse();

        Files.move(install("new"), program, StandardCopyOption.REPLACE_EXISTING);

        assertThat(Binaries.of(pid, Optional.empty()).replaced()).containsExactly("postgres");
        assertThat(Binaries.of(pid, Optional.of(program)).replaced()).containsExactly("postgres");
    }

    @Test
    void findsVersionInAnotherDirectoryButIgnoresWrapper() throws IOException {
        long pid = start(install("old"));
        Path wrapper = Files.writeString(directory.resolve("wrapper"), "#!/bin/sh\n");

        assertThat(Binaries.of(pid, Optional.of(install("new"))).needRestart()).isTrue();
        assertThat(Binaries.of(pid, Optional.of(wrapper)).needRestart()).isFalse();
    }

    private Path install(String version) throws IOException {
        Path program = Files.createDirectory(directory.resolve(version)).resolve("postgres");
        return Files.copy(Path.of("/bin/sh"), program, StandardCopyOption.COPY_ATTRIBUTES);
    }

    /// Returns when the shell is running. It then waits for more input.
    private long start(Path program) throws IOException {
        Process process = new ProcessBuilder(program.toString(), "-c", "echo started; read line").start();
        started.add(process);
        assertThat(process.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("started");
        return process.pid();
    }
}
