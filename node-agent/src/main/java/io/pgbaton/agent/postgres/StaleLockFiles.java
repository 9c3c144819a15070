package io.pgbaton.agent.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/// After a power loss, another program can get the PID in the server's lock files. If it runs as the same user, as the
/// agent's threads do, PostgreSQL refuses to start for as long as that program lives.
record StaleLockFiles(Path dataDirectory) {

    /// Above the kernel's limit for PIDs.
    private static final String UNUSED_PID = Integer.toString(Integer.MAX_VALUE);

    private static final int PORT_LINE = 3;
    private static final int SOCKET_DIRECTORY_LINE = 4;

    /// Replaces a reused PID. The files stay, so that PostgreSQL still checks whether its shared memory is in use.
    void clearReusedPid() throws IOException {
        Path pidFile = dataDirectory.resolve("postmaster.pid");
        List<String> lines = read(pidFile);
        if (lines.isEmpty() || !isOtherProgram(lines.getFirst())) {
            return;
        }
        if (lines.size() > SOCKET_DIRECTORY_LINE) {
            Path sockets = dataDirectory.resolve(lines.get(SOCKET_DIRECTORY_LINE));
            replace(sockets.resolve(".s.PGSQL." + lines.get(PORT_LINE) + ".lock"), lines.getFirst());
        }
        replace(pidFile, lines.getFirst());
    }

    private static void replace(Path file, String pid) throws IOException {
        List<String> lines = new ArrayList<>(read(file));
        if (!lines.isEmpty() && lines.getFirst().equals(pid)) {
            lines.set(0, UNUSED_PID);
            // The content only grows, so the file is not truncated. PostgreSQL also refuses an empty lock file.
            Files.write(file, lines, StandardOpenOption.WRITE);
        }
    }

    private static boolean isOtherProgram(String pid) {
        return pid.matches("\\d{1,7}")
                && read(Path.of("/proc", pid, "comm")).stream().anyMatch(name -> !name.startsWith("post"));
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
