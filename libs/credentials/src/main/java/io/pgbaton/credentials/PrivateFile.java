package io.pgbaton.credentials;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Writes files that are readable only by their owner from the moment they are created.
public final class PrivateFile {

    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> OTHERS = PosixFilePermissions.fromString("---rwxrwx");
    /// The mode of installed files, which root owns and the service's group reads.
    private static final Set<PosixFilePermission> GROUP_READS = PosixFilePermissions.fromString("rw-r-----");

    private PrivateFile() {}

    /// Atomically replaces `file`. A reader sees either the old or the new content, even after a power failure.
    public static void write(Path file, byte[] content) throws IOException {
        replace(file, content, OWNER_ONLY);
    }

    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /// Appends to a file, creating it if necessary.
    public static void append(Path file, String text) throws IOException {
        if (!Files.exists(file)) {
            try {
                Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
                copyOwner(parentOf(file), file);
            } catch (FileAlreadyExistsException _) {
                // another process created it concurrently
            }
        }
        Files.writeString(file, text, StandardOpenOption.APPEND, LinkOption.NOFOLLOW_LINKS);
    }

    /// Appends whole lines. A partial line left by a full disk is terminated first, so that it does not corrupt
    /// them.
    public static void appendLines(Path file, String lines) throws IOException {
        append(file, endsWithPartialLine(file) ? "\n" + lines : lines);
    }

    private static boolean endsWithPartialLine(Path file) throws IOException {
        try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            ByteBuffer last = ByteBuffer.allocate(1);
            return in.size() > 0 && in.read(last, in.size() - 1) == 1 && last.get(0) != '\n';
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    static void replace(Path file, byte[] content, Set<PosixFilePermission> permissions) throws IOException {
        Path directory = parentOf(file);
        Path next = Files.createTempFile(
                directory, "." + file.getFileName(), ".new", PosixFilePermissions.asFileAttribute(OWNER_ONLY));
        try {
            // the directory's owner could swap in a symbolic link, which root must not follow
            try (FileChannel out = FileChannel.open(next, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
                ByteBuffer remaining = ByteBuffer.wrap(content);
                while (remaining.hasRemaining()) {
                    out.write(remaining);
                }
                out.force(true);
            }
            view(next).setPermissions(permissions);
            copyOwner(directory, next);
            AtomicFiles.move(next, file);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    /// Opens a lock file without following symbolic links. If root creates it, it is assigned to the directory's
    /// owner.
    public static FileChannel openLock(Path lock) throws IOException {
        FileChannel file =
                FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        copyOwner(parentOf(lock), lock);
        return file;
    }

    /// Creates a directory with mode 0700 if it does not exist. If root creates it, it gets the parent's owner.
    public static void createDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Path parent = parentOf(directory);
            Files.createDirectories(parent);
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            copyOwner(parent, directory);
        }
    }

    private static Path parentOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent(), "the file has no parent directory");
    }

    /// Gives a root-owned `target` the owner of `reference`, so that a service can read files that root created for
    /// it.
    public static void copyOwner(Path reference, Path target) throws IOException {
        PosixFileAttributes owners = Files.readAttributes(reference, PosixFileAttributes.class);
        PosixFileAttributeView view = view(target);
        if (view.getOwner().getName().equals("root") && !owners.owner().equals(view.getOwner())) {
            view.setGroup(owners.group());
            view.setOwner(owners.owner());
        }
    }

    private static PosixFileAttributeView view(Path file) {
        return Objects.requireNonNull(
                Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS),
                "a POSIX file system is required");
    }

    /// Returns an error message if other users can access the file. Group read access to a root-owned file is
    /// allowed.
    public static Optional<String> problem(Path file) {
        try {
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            Set<PosixFilePermission> actual = Files.getPosixFilePermissions(file);
            boolean rootOwned = Files.getOwner(file).getName().equals("root") && GROUP_READS.containsAll(actual);
            return rootOwned || actual.stream().noneMatch(OTHERS::contains)
                    ? Optional.empty()
                    : Optional.of(file + " contains a key but is accessible to other users: run chmod 0600 " + file);
        } catch (IOException e) {
            return Optional.of("failed to check the permissions of " + file + ": " + e.getMessage());
        }
    }
}
