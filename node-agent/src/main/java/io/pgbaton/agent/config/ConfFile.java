package io.pgbaton.agent.config;

import io.pgbaton.contracts.conf.ConfLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Reads a file in repmgr.conf syntax: one [ConfLine] per line, with `include`, `include_if_exists` and
/// `include_dir`.
final class ConfFile {

    private static final int DEEPEST_INCLUDE = 10;
    /// Far above any real value. Anything longer is the content of some other file.
    private static final int LONGEST_VALUE = 16_384;

    /// A setting as written, and its location.
    record Entry(String name, String value, Place place) {}

    record Place(Path file, int line) {
        @Override
        public String toString() {
            return file.getFileName() + " line " + line;
        }
    }

    private final List<Entry> entries = new ArrayList<>();

    private ConfFile() {}

    /// Returns the settings in the order in which they were read, including duplicates.
    static List<Entry> read(Path file) {
        ConfFile reading = new ConfFile();
        reading.readFile(file, 0);
        return List.copyOf(reading.entries);
    }

    private void readFile(Path file, int depth) {
        List<String> lines = linesOf(file);
        for (int i = 0; i < lines.size(); i++) {
            readLine(lines.get(i), new Place(file, i + 1), file, depth);
        }
    }

    private static List<String> linesOf(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (NoSuchFileException e) {
            throw new ConfigProblem(file + ": no such file");
        } catch (java.nio.charset.CharacterCodingException e) {
            throw new ConfigProblem(file + ": not valid UTF-8");
        } catch (IOException e) {
            throw new ConfigProblem(file + ": cannot read the file: " + e.getMessage());
        }
    }

    private void readLine(String line, Place place, Path file, int depth) {
        switch (ConfLine.parse(line)) {
            case ConfLine.Blank _ -> {}
            case ConfLine.Wrong(String why) -> throw new ConfigProblem(place + ": " + why);
            case ConfLine.Setting setting -> readSetting(setting.name(), setting.value(), place, file, depth);
        }
    }

    private void readSetting(String name, String value, Place place, Path file, int depth) {
        if (value.length() > LONGEST_VALUE) {
            throw new ConfigProblem(place + ": " + name + ": the value has " + value.length()
                    + " characters, but the maximum is " + LONGEST_VALUE);
        }
        switch (name) {
            case "include", "include_if_exists", "include_dir" -> include(name, value, file, depth, place);
            default -> entries.add(new Entry(name, value, place));
        }
    }

    private void include(String how, String value, Path from, int depth, Place place) {
        if (depth >= DEEPEST_INCLUDE) {
            throw new ConfigProblem(place + ": includes are nested more deeply than the maximum of " + DEEPEST_INCLUDE);
        }
        Path target = from.toAbsolutePath().resolveSibling(value);
        if (how.equals("include_dir")) {
            filesIn(target, place).forEach(file -> readFile(file, depth + 1));
        } else if (how.equals("include") || Files.exists(target)) {
            readFile(target, depth + 1);
        }
    }

    private static List<Path> filesIn(Path directory, Place place) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".conf")
                            && !file.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw new ConfigProblem(place + ": cannot read include_dir '" + directory + "'");
        }
    }
}
