package io.pgbaton.agent.state;

import io.pgbaton.credentials.AtomicFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;

/// Writes files so that they survive a power failure intact.
public final class DurableFiles {

    private static final boolean ROOT = "root".equals(System.getProperty("user.name"));

    private DurableFiles() {}

    /// Replaces the file atomically: writes and syncs a temporary file, renames it, and syncs the directory.
    public static void replace(Path file, String content) throws IOException {
        replace(file, content.getBytes(StandardCharsets.UTF_8));
    }

    /// Keeps the old file's permissions; a new file is private to its owner. When running as root, keeps the owner
    /// of the old file or of the directory, so that the server, guard and agent can still read it.
    public static void replace(Path file, byte[] content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        Set<PosixFilePermission> mode =
                Files.exists(file) ? Files.getPosixFilePermissions(file) : FileModes.PRIVATE_FILE;
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            Files.setPosixFilePermissions(temporary, mode);
            if (ROOT) {
                Files.setOwner(temporary, Files.getOwner(Files.exists(file) ? file : directoryOf(file)));
            }
            ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        move(temporary, file);
    }

    /// Copies a file, a link or a directory without its entries, and keeps its permissions and timestamps.
    public static void copy(Path from, Path to) throws IOException {
        Files.copy(
                from,
                to,
                StandardCopyOption.COPY_ATTRIBUTES,
                StandardCopyOption.REPLACE_EXISTING,
                LinkOption.NOFOLLOW_LINKS);
        if (!Files.isSymbolicLink(to)) {
            sync(to);
        }
        sync(directoryOf(to));
    }

    /// Renames a file or directory whose contents are already synced.
    public static void move(Path from, Path to) throws IOException {
        AtomicFiles.move(from, to);
        sync(directoryOf(to));
    }

    public static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            sync(directoryOf(file));
        }
    }

    /// Syncs a file or a directory.
    public static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static Path directoryOf(Path file) {
        Path directory = file.toAbsolutePath().getParent();
        return directory == null ? Path.of("/") : directory;
    }
}
