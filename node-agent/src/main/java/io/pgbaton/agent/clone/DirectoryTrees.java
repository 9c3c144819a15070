package io.pgbaton.agent.clone;

import io.pgbaton.agent.state.FileErrors;
import io.pgbaton.credentials.AtomicFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Operations on directory trees. Symbolic links are not followed.
public final class DirectoryTrees {

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryTrees.class);

    private DirectoryTrees() {}

    /// Deletes a tree file by file, because a list of all files might not fit into the agent's heap.
    public static void delete(Path root) throws IOException {
        if (!Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException problem)
                    throws IOException {
                if (problem != null) {
                    throw problem;
                }
                Files.delete(directory);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    public static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    public static void move(Path from, Path to) throws IOException {
        AtomicFiles.move(from, to);
    }

    /// Deletes as much of an obsolete tree as possible, and renames the rest so that the name is free. Files of
    /// another user must not keep a node down.
    static void discard(Path root) throws IOException {
        Optional<IOException> failure = deleteWherePossible(root);
        if (failure.isPresent()) {
            Path remains = root.resolveSibling(root.getFileName() + "-" + System.currentTimeMillis());
            move(root, remains);
            LOG.warn(
                    "Failed to delete all of the old data: {}. Delete {} as root.",
                    FileErrors.describe(failure.get()),
                    remains);
        }
    }

    /// Returns the first failure.
    private static Optional<IOException> deleteWherePossible(Path path) {
        Optional<IOException> first = Optional.empty();
        try {
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
                    for (Path entry : entries) {
                        Optional<IOException> failure = deleteWherePossible(entry);
                        first = first.or(() -> failure);
                    }
                }
            }
            Files.deleteIfExists(path);
            return Optional.empty();
        } catch (IOException e) {
            return first.or(() -> Optional.of(e));
        }
    }
}
