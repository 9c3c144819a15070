package io.pgbaton.agent.health;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Checks that the state directory is writable before a lease, promise or fence depends on it.
public final class StateDirectoryCheck {

    private static final long INTERVAL_MILLIS = 5_000;

    private final Path directory;
    private long checkedAt = Long.MIN_VALUE;
    private Optional<String> problem = Optional.empty();

    public StateDirectoryCheck(Path directory) {
        this.directory = directory;
    }

    /// Returns the problem and its remedy, if any. The result is cached briefly. `nowMillis` is monotonic.
    public Optional<String> check(long nowMillis) {
        if (checkedAt == Long.MIN_VALUE || nowMillis - checkedAt >= INTERVAL_MILLIS) {
            checkedAt = nowMillis;
            problem = tryWrite();
        }
        return problem;
    }

    private Optional<String> tryWrite() {
        try {
            // Create a new file each time, because an existing file can be overwritten even on a full disk.
            Path probe = directory.resolve("probe");
            Files.writeString(probe, "write test\n");
            Files.delete(probe);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    "Cannot write to the agent's state_directory " + directory + " (" + describe(e)
                            + "), so this node cannot hold a lease or promise a term. Free up disk space, or correct the directory's owner and mode.");
        }
    }

    private static String describe(IOException e) {
        return e instanceof FileSystemException file && file.getReason() != null
                ? file.getReason()
                : e.getClass().getSimpleName().equals("AccessDeniedException")
                        ? "permission denied"
                        : String.valueOf(e.getMessage());
    }
}
