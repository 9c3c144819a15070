package io.pgbaton.agent.postgres;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Reads the kernel's information about processes from `/proc`.
public final class ProcessFiles {

    private ProcessFiles() {}

    /// Returns the children of the postmaster, or none if the server is not running.
    public static Stream<ProcessHandle> serverProcesses(DataDirectory directory) {
        return directory.postmaster().flatMap(postmaster -> ProcessHandle.of(postmaster.pid())).stream()
                .flatMap(ProcessHandle::children);
    }

    /// Returns a file of the process with spaces in place of NUL bytes, or an empty string if the process has exited.
    public static String read(long pid, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), file), StandardCharsets.ISO_8859_1)
                    .replace('\0', ' ');
        } catch (IOException e) {
            return "";
        }
    }
}
