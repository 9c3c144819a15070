package io.pgbaton.agent.postgres;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Repairs the lock files that a power loss leaves. A file can be empty, or another program can have its PID. If that
/// program runs as the same user, as the agent's threads do, PostgreSQL refuses to start for as long as it lives.
///
/// No process of the data directory may be running.
record StaleLockFiles(DataDirectory directory) {

    /// Above the kernel's limit for PIDs.
    private static final String UNUSED_PID = Integer.toString(Integer.MAX_VALUE);

    private static final Pattern SOCKET_LOCK = Pattern.compile("lock file \"([^\"]*\\.s\\.PGSQL\\.\\d+\\.lock)\"");

    /// Repairs `postmaster.pid` and the lock of the socket that it names.
    void repair() throws IOException {
        DataDirectory.Postmaster recorded = directory.postmaster().orElse(null);
        if (recorded != null) {
            repair(Path.of(recorded.socketDirectory(), socketLock(recorded)));
        }
        repair(Path.of("postmaster.pid"));
    }

    /// Repairs the lock of a socket that prevented a start, and returns whether it has changed.
    boolean repairNamedIn(String error) throws IOException {
        Matcher named = SOCKET_LOCK.matcher(error);
        return named.find() && repair(Path.of(named.group(1)));
    }

    private boolean repair(Path name) throws IOException {
        Path file = directory.path().resolve(name);
        if (!Files.isWritable(file)) {
            return false;
        }
        List<String> lines = new ArrayList<>(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
        if (lines.isEmpty() || !lines.getFirst().matches("-?\\d{1,10}")) {
            return Files.deleteIfExists(file);
        }
        if (!isReused(Long.parseLong(lines.getFirst()), file)) {
            return false;
        }
        // The file stays, so that PostgreSQL still checks whether its shared memory is in use.
        lines.set(0, UNUSED_PID);
        Files.write(file, lines, StandardCharsets.ISO_8859_1);
        return true;
    }

    /// Another server can own only the PID file in its data directory and the socket locks for its port.
    private static boolean isReused(long pid, Path lock) throws IOException {
        String program = ProcessFiles.read(pid, "comm");
        if (!program.startsWith("post")) {
            return !program.isEmpty();
        }
        Path home = Path.of("/proc", Long.toString(pid), "cwd");
        DataDirectory.Postmaster other = new DataDirectory(home).postmaster().orElse(null);
        return other != null
                && !Files.isSameFile(home.resolve("postmaster.pid"), lock)
                && !lock.endsWith(socketLock(other));
    }

    private static String socketLock(DataDirectory.Postmaster server) {
        return ".s.PGSQL." + server.port() + ".lock";
    }
}
