package io.pgbaton.agent.postgres;

import io.pgbaton.agent.concurrent.Pause;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the processes of one data directory by their working directory. A dead postmaster can leave backends that
/// still commit, and no pid file lists them.
///
/// A server keeps running and writing when its directory is renamed, replaced or unmounted. The last known
/// postmaster and its processes therefore belong to this directory for as long as they live.
public final class ServerProcesses {

    private static final Path PROC = Path.of("/proc");

    private final DataDirectory directory;
    private volatile @Nullable KnownPostmaster lastKnown;

    /// The process handle includes the start time, which protects against pid reuse.
    private record KnownPostmaster(ProcessHandle process, DataDirectory.Postmaster pidFile) {}

    public ServerProcesses(DataDirectory directory) {
        this.directory = directory;
    }

    /// Returns the postmaster if the pid file names a live process of this directory.
    public Optional<DataDirectory.Postmaster> postmaster() {
        Optional<DataDirectory.Postmaster> found = directory.postmaster();
        KnownPostmaster known = lastKnown;
        if (known != null
                && found.equals(Optional.of(known.pidFile()))
                && known.process().isAlive()
                && !isExiting(PROC.resolve(Long.toString(known.pidFile().pid())))) {
            return found;
        }
        if (found.isPresent() && isHere(found.get().pid())) {
            if (relocated().isEmpty()) {
                lastKnown = ProcessHandle.of(found.get().pid())
                        .map(process -> new KnownPostmaster(process, found.get()))
                        .orElse(null);
            }
            return found;
        }
        return relocated().map(KnownPostmaster::pidFile);
    }

    /// Returns the last known postmaster if it is alive but its working directory has moved.
    private Optional<KnownPostmaster> relocated() {
        KnownPostmaster last = lastKnown;
        if (last == null || !last.process().isAlive() || isHere(last.pidFile().pid())) {
            return Optional.empty();
        }
        Path process = PROC.resolve(Long.toString(last.pidFile().pid()));
        // An exiting process has no working directory.
        return isServer(process) && workingDirectoryKey(process) != null ? Optional.of(last) : Optional.empty();
    }

    /// Returns the device and inode of a relocated postmaster's directory, which may have been renamed or deleted.
    private @Nullable Object relocatedDirectory() {
        return relocated()
                .map(last -> workingDirectoryKey(
                        PROC.resolve(Long.toString(last.pidFile().pid()))))
                .orElse(null);
    }

    private static @Nullable Object workingDirectoryKey(Path process) {
        try {
            return Files.readAttributes(process.resolve("cwd"), BasicFileAttributes.class)
                    .fileKey();
        } catch (IOException e) {
            return null; // The process has exited or belongs to another user.
        }
    }

    /// Whether the process belongs to this data directory.
    public boolean contains(long pid) {
        return isHere(pid) || runsIn(relocatedDirectory(), PROC.resolve(Long.toString(pid)));
    }

    private static boolean runsIn(@Nullable Object directoryKey, Path process) {
        return directoryKey != null && directoryKey.equals(workingDirectoryKey(process)) && isServer(process);
    }

    private boolean isHere(long pid) {
        try {
            return belongsHere(PROC.resolve(Long.toString(pid)), realPath());
        } catch (IOException e) {
            return false; // The directory does not exist.
        }
    }

    public boolean anyAlive() {
        return !pids(relocatedDirectory()).isEmpty();
    }

    /// Whether the process is suspended by a signal. A suspended postmaster accepts no connections, although open
    /// ones still work.
    public boolean isSuspended(long pid) {
        return stateOf(PROC.resolve(Long.toString(pid))) == 'T';
    }

    /// Kills all processes and waits for them to exit. Returns false on timeout.
    public boolean kill(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        // Look this up first, because it depends on the postmaster, which may exit first.
        Object relocatedDirectory = relocatedDirectory();
        List<Long> remaining = pids(relocatedDirectory);
        while (!remaining.isEmpty()) {
            remaining.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
            if (System.nanoTime() > deadline) {
                return false;
            }
            Pause.millis(2);
            remaining = pids(relocatedDirectory);
        }
        return true;
    }

    /// Waits until a killed postmaster has been reaped. While the zombie exists, `postmaster.pid` and the socket
    /// lock file make PostgreSQL refuse to start. Returns false on timeout.
    public boolean awaitReaped(Duration timeout) {
        return Pause.until(() -> !hasUnreapedPostmaster(), timeout, 20);
    }

    private boolean hasUnreapedPostmaster() {
        return directory
                .postmaster()
                .filter(pidFile -> isExiting(PROC.resolve(Long.toString(pidFile.pid()))))
                .isPresent();
    }

    /// Whether the process is a zombie or is about to become one. It loses its working directory first, and [#kill]
    /// returns at that point.
    static boolean isExiting(Path process) {
        try {
            Path _ = Files.readSymbolicLink(process.resolve("cwd"));
            return false;
        } catch (IOException e) {
            // Any other error means that the process belongs to another user.
            return (e instanceof NoSuchFileException || stateOf(process) == 'Z') && Files.exists(process);
        }
    }

    private List<Long> pids(@Nullable Object relocatedDirectory) {
        List<Long> pids = new ArrayList<>();
        // An I/O error does not prove that no process uses the directory.
        boolean exists = !Files.notExists(directory.path());
        if (!exists && relocatedDirectory == null) {
            return pids;
        }
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
            Path here = exists ? realPath() : directory.path();
            for (Path process : processes) {
                if (belongsHere(process, here) || runsIn(relocatedDirectory, process)) {
                    pids.add(Long.parseLong(process.getFileName().toString()));
                }
            }
        } catch (IOException e) {
            throw new IllegalStateException("cannot list the processes of " + directory.path() + ": " + e.getMessage());
        }
        return pids;
    }

    private static boolean belongsHere(Path process, Path here) {
        try {
            Path workingDirectory = Files.readSymbolicLink(process.resolve("cwd"));
            return workingDirectory.equals(here)
                    && isServer(process)
                    && (sharesMounts(process) || Files.isSameFile(process.resolve("cwd"), here));
        } catch (IOException e) {
            return false; // The process has exited or belongs to another user.
        }
    }

    /// A server in a container can have another data directory with the same path.
    private static boolean sharesMounts(Path process) throws IOException {
        return Files.readSymbolicLink(process.resolve("ns/mnt"))
                .equals(Files.readSymbolicLink(PROC.resolve("self/ns/mnt")));
    }

    private static boolean isServer(Path process) {
        try {
            return Files.readString(process.resolve("comm")).startsWith("post") && stateOf(process) != 'Z';
        } catch (IOException e) {
            return false;
        }
    }

    private Path realPath() throws IOException {
        return directory.path().toRealPath();
    }

    /// Returns the state letter from `/proc/PID/stat`, or `Z` (zombie) if the process is gone.
    private static char stateOf(Path process) {
        try {
            String stat = Files.readString(process.resolve("stat"));
            int name = stat.lastIndexOf(')');
            return stat.length() > name + 2 ? stat.charAt(name + 2) : 'Z';
        } catch (IOException e) {
            return 'Z';
        }
    }
}
