package io.pgbaton.agent.health;

import io.pgbaton.contracts.Reason;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Checks the file systems of a data directory.
public record StorageCheck(Path dataDirectory) {

    /// PostgreSQL stops with a PANIC if there is no space for another 16 MiB WAL segment.
    private static final long SEGMENT_BYTES = 16L << 20;

    Optional<ServerProblem> check() {
        try {
            FileStore data = Files.getFileStore(dataDirectory);
            FileStore wal = Files.getFileStore(dataDirectory.resolve("pg_wal"));
            if (data.isReadOnly() || wal.isReadOnly()) {
                return Optional.of(new ServerProblem(
                        Reason.READ_ONLY_FILE_SYSTEM,
                        "The file system of " + dataDirectory + " is mounted read-only. Check the kernel log, and"
                                + " remount it once the disk is healthy."));
            }
            return checkFreeSpace(wal.getUsableSpace());
        } catch (IOException e) {
            return Optional.empty(); // There is no data directory, which the server's state already reports.
        }
    }

    private Optional<ServerProblem> checkFreeSpace(long usable) {
        return usable < SEGMENT_BYTES
                ? Optional.of(new ServerProblem(
                        Reason.WAL_DISK_FULL,
                        "pg_wal in " + dataDirectory + " has " + (usable >> 10) + " KiB free, less than one 16 MiB"
                                + " segment. Free up disk space, or check whether a replication slot or a failing archive_command"
                                + " is retaining old segments."))
                : Optional.empty();
    }
}
