package io.pgbaton.fleet.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Creates and deletes the directories that hold a fleet's data.
public final class TestDirectories {

    /// The system property with the name of the running test class.
    public static final String RUNNING_TEST = "pgbaton.test.class";

    private TestDirectories() {}

    /// Creates a temporary directory that all users can enter, because the server may run as another user.
    public static Path temporary(String name) {
        try {
            Path directory = Files.createTempDirectory("pgbaton-" + name + "-");
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot create a temporary directory", e);
        }
    }

    public static Path create(Path directory) {
        try {
            return Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot create directory " + directory, e);
        }
    }

    /// Recursively deletes `directory`, after [#keepLogs]. Tolerates files that disappear meanwhile, such as those of
    /// an exiting server.
    public static void delete(Path directory) {
        if (!Files.exists(directory)) {
            return;
        }
        keepLogs(directory);
        try {
            Files.walkFileTree(directory, new Removal());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot delete " + directory, e);
        }
    }

    /// Copies the log files below `directory` to the directory in the system property `pgbaton.test.logs`, if it is
    /// set. `./verify` sets it, and deletes the copies if all tests pass.
    public static void keepLogs(Path directory) {
        String root = System.getProperty("pgbaton.test.logs", "");
        if (!root.isEmpty()) {
            copyLogs(
                    directory,
                    Path.of(root, System.getProperty(RUNNING_TEST, "shared"), String.valueOf(directory.getFileName())));
        }
    }

    /// Copies the log files below `directory`, except Kafka's segments, whose names are numbers.
    public static void copyLogs(Path directory, Path target) {
        try {
            Files.walkFileTree(directory, new ExistingFiles() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    if (!attributes.isRegularFile()
                            || !String.valueOf(file.getFileName()).matches("\\D.*\\.log")) {
                        return FileVisitResult.CONTINUE;
                    }
                    Path copy = target.resolve(directory.relativize(file));
                    Files.createDirectories(copy.getParent());
                    try {
                        Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                        return FileVisitResult.CONTINUE;
                    } catch (IOException e) {
                        return visitFileFailed(file, e);
                    }
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot copy the logs of " + directory, e);
        }
    }

    /// Returns the last lines of a log file for an error message.
    public static String lastLinesOf(Path log, int count) {
        try {
            List<String> lines = Files.readAllLines(log);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - count), lines.size()));
        } catch (IOException e) {
            return "(" + log + " cannot be read: " + e.getMessage() + ")";
        }
    }

    /// Ignores files that disappear during the walk.
    private static class ExistingFiles extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof NoSuchFileException) {
                return FileVisitResult.CONTINUE;
            }
            throw e;
        }
    }

    private static final class Removal extends ExistingFiles {

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException e) throws IOException {
            Files.deleteIfExists(directory);
            return FileVisitResult.CONTINUE;
        }
    }
}
