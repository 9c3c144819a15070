package io.pgbaton.agent.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/// After a power loss, another program can get the PID in the server's lock files. If it runs as the same user, as the
/// agent's threads do, PostgreSQL refuses to start for as long as that program lives.
record StaleLockFiles(DataDirectory directory) {

    /// Above the kernel's limit for PIDs.
    private static final String UNUSED_PID = Integer.toString(Integer.MAX_VALUE);

    /// Replaces a reused PID. The files stay, so that PostgreSQL still checks whether its shared memory is in use.
    void clearReusedPid() throws IOException {
        DataDirectory.Postmaster recorded = directory.postmaster().orElse(null);
        if (recorded == null || !isOtherProgram(recorded.pid())) {
            return;
        }
        Path sockets = directory.path().resolve(recorded.socketDirectory());
        replace(sockets.resolve(".s.PGSQL." + recorded.port() + ".lock"), recorded.pid());
        replace(directory.path().resolve("postmaster.pid"), recorded.pid());
    }

    private static void replace(Path file, long pid) throws IOException {
        List<String> lines = new ArrayList<>(read(file));
        if (!lines.isEmpty() && lines.getFirst().equals(Long.toString(pid))) {
            lines.set(0, UNUSED_PID);
            // The content only grows, so the file is not truncated. PostgreSQL also refuses an empty lock file.
            Files.write(file, lines, StandardOpenOption.WRITE);
        }
    }

    private static boolean isOtherProgram(long pid) {
        return read(Path.of("/proc", Long.toString(pid), "comm")).stream().anyMatch(name -> !name.startsWith("post"));
    }

    /// A missing or unreadable file has no lines, and is left to PostgreSQL.
    private static List<String> read(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException _) {
            return List.of();
        }
    }
}
