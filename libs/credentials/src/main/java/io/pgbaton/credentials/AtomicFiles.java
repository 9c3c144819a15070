package io.pgbaton.credentials;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/// Replaces files so that a concurrent reader sees either the old or the new content. Nothing is synced to disk.
public final class AtomicFiles {

    private AtomicFiles() {}

    /// Writes `content` to a sibling with the suffix `.new` and renames that to `file`.
    public static void replace(Path file, String content) throws IOException {
        move(Files.writeString(file.resolveSibling(file.getFileName() + ".new"), content), file);
    }

    /// Renames a file or directory within one file system, replacing an existing file.
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
