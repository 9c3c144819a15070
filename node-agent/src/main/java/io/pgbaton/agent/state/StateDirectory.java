package io.pgbaton.agent.state;

import io.pgbaton.contracts.id.Boot;
import io.pgbaton.contracts.id.RequestId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The agent's state directory. Its lock prevents a second agent from managing the same node.
public final class StateDirectory implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StateDirectory.class);
    public static final String DETACHED = "detached";

    private static final String CLONED = "cloned";
    private static final String CATCHING_UP = "catching-up";
    private static final String REPLACED = "replaced";

    private final Path path;
    private final InstallationFile.Start start;
    private FileChannel channel;
    private @Nullable Object locked;
    private String holder = Long.toString(ProcessHandle.current().pid());

    private StateDirectory(Path path, FileChannel channel, InstallationFile.Start start) {
        this.path = path;
        this.channel = channel;
        this.locked = lockFile(path);
        this.start = start;
    }

    public static StateDirectory acquire(Path path, String node) {
        return acquire(path, node, () -> false);
    }

    /// Locks the directory. While another agent holds the lock, `keepWaiting` is called repeatedly; it should pause
    /// before it returns.
    public static StateDirectory acquire(Path path, String node, BooleanSupplier keepWaiting) {
        try {
            Files.createDirectories(path);
            restrictPermissions(path);
            FileChannel channel = openLock(path);
            while (!locked(channel)) {
                if (!keepWaiting.getAsBoolean()) {
                    channel.close();
                    throw new StateFileException(
                            "Another agent is already running for " + node + " (pid " + holder(path)[0] + ")");
                }
            }
            write(channel, Long.toString(ProcessHandle.current().pid()));
            return new StateDirectory(path, channel, InstallationFile.next(path));
        } catch (IOException e) {
            throw new StateFileException("Cannot use state_directory " + path + ": " + e.getMessage());
        }
    }

    private static FileChannel openLock(Path path) throws IOException {
        return FileChannel.open(
                path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /// Removes group and other permissions, because any user who can open the lock file can take the lock.
    private static void restrictPermissions(Path path) {
        try {
            if (FileModes.hasAnyPermission(path, FileModes.GROUP_AND_OTHERS)) {
                Files.setPosixFilePermissions(path, FileModes.PRIVATE_DIRECTORY);
            }
        } catch (IOException e) {
            throw new StateFileException(
                    "state_directory " + path + " belongs to another user and is accessible to others."
                            + " Change its owner to the agent's user and its mode to 0700.");
        }
    }

    /// Overwrites the file before truncating it, so that the write also succeeds on a full disk.
    private static void write(FileChannel channel, String text) throws IOException {
        channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)), 0);
        channel.truncate(text.length());
    }

    private static String[] holder(Path path) throws IOException {
        return Files.readString(path.resolve("lock")).strip().split(" ", 2);
    }

    /// Returns the ports of the agent that holds the lock on `path`, or an empty list if it recorded none. The lock
    /// holder must not call this: closing the file after reading it would release the lock.
    public static List<String> portsOfHolder(Path path) {
        try {
            String[] fields = holder(path);
            return fields.length == 2 ? List.of(fields[1].split(",", -1)) : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    /// Returns the installation and start of the last agent that locked `path`, without a host.
    public static Boot lastStartIn(Path path) {
        InstallationFile.Start last = InstallationFile.last(path);
        return new Boot(last.installation(), last.number(), "");
    }

    /// Records this agent's ports in the lock file for the agent that takes over from it.
    public synchronized void recordPorts(Integer... ports) {
        holder = ProcessHandle.current().pid() + " "
                + Stream.of(ports).map(String::valueOf).collect(Collectors.joining(","));
        try {
            write(channel, holder);
        } catch (IOException e) {
            LOG.debug("Failed to write {}: {}", path.resolve("lock"), e.getMessage());
        }
    }

    private static boolean locked(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    public Path path() {
        return path;
    }

    /// Returns the installation ID, which is the same for every agent that uses this directory (rule D2).
    public String installation() {
        return start.installation();
    }

    /// Returns false if the directory was emptied while this agent held it.
    public synchronized boolean isWhole() {
        return InstallationFile.existsIn(path) && Objects.equals(locked, lockFile(path));
    }

    /// Restores the directory if it was emptied. Otherwise the next agent would have a new installation ID (rule D2),
    /// and a primary would have to wait for it to take over.
    public void repair(Runnable persistState) throws IOException {
        if (!isWhole() && reclaim(persistState)) {
            LOG.warn("The state directory {} was emptied; restored its files from memory", path);
        }
    }

    /// Locks and restores a directory that was emptied, so that the next agent keeps the installation ID.
    /// `persistState` runs first, because a known installation that has lost its promises could break them.
    ///
    /// @return false if another agent has taken the lock
    public synchronized boolean reclaim(Runnable persistState) throws IOException {
        if (!Objects.equals(locked, lockFile(path)) && !relock()) {
            return false;
        }
        persistState.run();
        InstallationFile.write(path, start);
        return true;
    }

    /// Locks a new lock file. Never call this for the file that is already locked: closing it would release the
    /// lock.
    private boolean relock() throws IOException {
        FileChannel newChannel = openLock(path);
        if (!locked(newChannel)) {
            newChannel.close();
            return false;
        }
        channel.close();
        channel = newChannel;
        locked = lockFile(path);
        write(newChannel, holder);
        return true;
    }

    /// Returns the file key of `lock`, or null if the file does not exist.
    private static @Nullable Object lockFile(Path path) {
        try {
            return Files.readAttributes(path.resolve("lock"), BasicFileAttributes.class)
                    .fileKey();
        } catch (IOException e) {
            return null;
        }
    }

    /// Identifies this start of the agent. `hostBoot` is the host's boot ID.
    public Boot boot(String hostBoot) {
        return new Boot(start.installation(), start.number(), hostBoot.substring(0, Math.min(8, hostBoot.length())));
    }

    /// Whether pgbaton has stopped managing the server (rule C3).
    public boolean isDetached() {
        return Files.exists(path.resolve(DETACHED));
    }

    /// Whether a rewind or clone is incomplete. PostgreSQL must not start on such a data directory (rule R2).
    public boolean isRebuildIncomplete() {
        return Files.exists(marker());
    }

    public void markRebuilding(String method) throws IOException {
        DurableFiles.replace(marker(), method + "\n");
    }

    /// Returns the argument of [#markRebuilding], or an empty string if no rebuild is incomplete.
    public String rebuildMethod() throws IOException {
        return isRebuildIncomplete() ? Files.readString(marker()).strip() : "";
    }

    public void markRebuilt() throws IOException {
        DurableFiles.delete(marker());
    }

    /// Returns the ID of the last completed clone request, or null if there is none or it cannot be read.
    public @Nullable RequestId cloned() {
        try {
            Path file = path.resolve(CLONED);
            return Files.exists(file) ? new RequestId(Files.readString(file).strip()) : null;
        } catch (IOException | IllegalArgumentException e) {
            return null;
        }
    }

    public void cloned(RequestId request) throws IOException {
        DurableFiles.replace(path.resolve(CLONED), request + "\n");
    }

    /// Whether the server was restored from a backup and is not streaming yet, so that it fetches WAL from the
    /// archive.
    public boolean isCatchingUp() {
        return Files.exists(path.resolve(CATCHING_UP));
    }

    public void markCatchingUp() throws IOException {
        DurableFiles.replace(path.resolve(CATCHING_UP), "");
    }

    public void markCaughtUp() throws IOException {
        DurableFiles.delete(path.resolve(CATCHING_UP));
    }

    /// Whether the data directory was replaced, and may lack commits that this node has confirmed (rule E2).
    public boolean isReplaced() {
        return Files.exists(path.resolve(REPLACED));
    }

    public void markReplaced() throws IOException {
        DurableFiles.replace(path.resolve(REPLACED), "");
    }

    public void markProven() throws IOException {
        if (isReplaced()) {
            DurableFiles.delete(path.resolve(REPLACED));
        }
    }

    private Path marker() {
        return path.resolve("rebuilding");
    }

    @Override
    public synchronized void close() throws IOException {
        channel.close();
    }
}
