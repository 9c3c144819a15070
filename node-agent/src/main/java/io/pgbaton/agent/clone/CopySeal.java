package io.pgbaton.agent.clone;

import io.pgbaton.agent.state.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// Prevents PostgreSQL from starting on an incomplete directory, whatever tries to start it. PostgreSQL rejects a
/// data directory that others can enter ("invalid permissions"), so the seal is the execute bit for others. It does
/// not allow listing or reading, and the contents remain private.
public final class CopySeal {

    private static final Set<PosixFilePermission> SEALED = PosixFilePermissions.fromString("rwx-----x");

    private CopySeal() {}

    public static void seal(Path directory) throws IOException {
        Files.setPosixFilePermissions(directory, SEALED);
        DurableFiles.sync(directory);
    }

    /// Removes the seal by copying the permissions of `base`, which are those of the source server.
    public static void unseal(Path directory) throws IOException {
        Files.setPosixFilePermissions(directory, Files.getPosixFilePermissions(directory.resolve("base")));
        DurableFiles.sync(directory);
    }

    static boolean isSealed(Path directory) throws IOException {
        return Files.getPosixFilePermissions(directory).contains(PosixFilePermission.OTHERS_EXECUTE);
    }
}
