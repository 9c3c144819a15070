package io.pgbaton.cli.adopt;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.credentials.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.Consumer;

/// Atomically writes or removes the agent.conf that `adopt` generates.
record AgentConfFile(Path file) {

    /// Writes the file, readable only by its owner and the data directory's group because it may contain the
    /// cluster secret. `check` validates the temporary file before it is moved into place.
    void write(String text, String dataDirectory, Consumer<Path> check) {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        try {
            Path directory = file.toAbsolutePath().getParent();
            if (directory != null) {
                Files.createDirectories(directory);
            }
            Files.deleteIfExists(temporary);
            Files.createFile(
                    temporary, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")));
            copyGroup(temporary, dataDirectory);
            Files.writeString(temporary, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            check.accept(temporary);
            AtomicFiles.move(temporary, file);
        } catch (IOException e) {
            throw CommandFailed.badConfig(
                    "cannot write " + file + " (" + e + "): run as root, or choose another path with --output");
        } finally {
            deleteQuietly(temporary);
        }
    }

    private static void deleteQuietly(Path temporary) {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            // The directory is not writable, which has already been reported.
        }
    }

    private static void copyGroup(Path written, String dataDirectory) {
        if (dataDirectory.isEmpty()) {
            return;
        }
        try {
            var owners = Files.readAttributes(Path.of(dataDirectory), PosixFileAttributes.class);
            var view = Files.getFileAttributeView(written, PosixFileAttributeView.class);
            if (view != null) {
                view.setGroup(owners.group());
            }
        } catch (IOException e) {
            // The data directory is not accessible, so the file keeps the current user's group.
        }
    }

    void remove() {
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot remove " + file + " (" + e + ")");
        }
    }
}
