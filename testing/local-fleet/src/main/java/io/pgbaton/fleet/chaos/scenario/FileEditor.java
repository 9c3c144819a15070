package io.pgbaton.fleet.chaos.scenario;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.run.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Edits files on a cluster's hosts and remembers their original contents.
final class FileEditor {

    private final Fleet fleet;
    private final Map<Path, String> originals = new HashMap<>();

    FileEditor(Fleet fleet) {
        this.fleet = fleet;
    }

    void append(Path file, String text) {
        change("change", file, () -> write(file, read(file) + text));
    }

    void replace(Path file, String text) {
        change("replace", file, () -> write(file, text));
    }

    /// Restores the contents that a file had before its first edit.
    void restore(Path file) {
        String text = originals.get(file);
        if (text != null) {
            change("restore", file, () -> write(file, text));
        }
    }

    /// Removes every line that sets `parameter`.
    void unset(Path file, String parameter) {
        change(
                "change",
                file,
                () -> write(
                        file,
                        String.join(
                                "",
                                read(file)
                                        .lines()
                                        .filter(line -> !line.startsWith(parameter))
                                        .map(line -> line + "\n")
                                        .toList())));
    }

    void move(Path from, Path to) {
        change("move", from, () -> Files.move(from, to));
    }

    void remove(Path file) {
        change("remove", file, () -> Files.delete(file));
    }

    /// Recursively deletes the files in `directory`, but keeps the directories.
    void removeFilesBelow(Path directory) {
        change("empty", directory, () -> {
            List<Path> files;
            try (Stream<Path> found = Files.walk(directory)) {
                files = found.filter(Files::isRegularFile).toList();
            }
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        });
    }

    /// Sets permissions given in the form `rwxr-xr-x`.
    void chmod(Path path, String permissions) {
        change(
                "change the permissions of",
                path,
                () -> Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions)));
    }

    private String read(Path file) throws IOException {
        String text = Files.readString(file);
        originals.putIfAbsent(file, text);
        return text;
    }

    private void write(Path file, String text) throws IOException {
        if (Files.exists(file)) {
            originals.putIfAbsent(file, Files.readString(file));
        }
        Files.writeString(file, text);
        fleet.own(file);
    }

    private interface Change {
        void apply() throws IOException;
    }

    private static void change(String verb, Path path, Change change) {
        try {
            change.apply();
        } catch (IOException e) {
            throw new FleetException("Cannot " + verb + " " + path + ": " + e.getMessage(), e);
        }
    }
}
