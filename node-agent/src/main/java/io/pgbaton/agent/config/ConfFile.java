package io.pgbaton.agent.config;

import io.pgbaton.contracts.conf.ConfLine;
import io.pgbaton.contracts.conf.RepmgrConf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Reads agent.conf: one [ConfLine] per line, with `include`, `include_if_exists` and
/// `include_dir`.
final class ConfFile {

    private static final int MAX_INCLUDE_DEPTH = 10;
    /// Far above any real value. Anything longer is the content of some other file.
    private static final int MAX_VALUE_LENGTH = 16_384;

    /// A setting as written, and its location.
    record Entry(String name, String value, Location location) {}

    record Location(Path file, int line) {
        @Override
        public String toString() {
            return file.getFileName() + " line " + line;
        }
    }

    private final List<Entry> entries = new ArrayList<>();

    private ConfFile() {}

    /// Returns the settings in the order in which they were read, including duplicates.
    static List<Entry> read(Path file) {
        ConfFile parser = new ConfFile();
        parser.readFile(file, 0);
        return List.copyOf(parser.entries);
    }

    private void readFile(Path file, int depth) {
        List<String> lines = linesOf(file);
        for (int i = 0; i < lines.size(); i++) {
            readLine(lines.get(i), new Location(file, i + 1), file, depth);
        }
    }

    private static List<String> linesOf(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (NoSuchFileException e) {
            throw new AgentConfigException(file + ": no such file");
        } catch (java.nio.charset.CharacterCodingException e) {
            throw new AgentConfigException(file + ": not valid UTF-8");
        } catch (IOException e) {
            throw new AgentConfigException(file + ": cannot read the file: " + e.getMessage());
        }
    }

    private void readLine(String line, Location location, Path file, int depth) {
        switch (ConfLine.parse(line)) {
            case ConfLine.Blank _ -> {}
            case ConfLine.Wrong(String reason) -> throw new AgentConfigException(location + ": " + reason);
            case ConfLine.Setting setting -> readSetting(setting.name(), setting.value(), location, file, depth);
        }
    }

    private void readSetting(String name, String value, Location location, Path file, int depth) {
        if (value.length() > MAX_VALUE_LENGTH) {
            throw new AgentConfigException(location + ": " + name + ": the value has " + value.length()
                    + " characters, but the maximum is " + MAX_VALUE_LENGTH);
        }
        switch (name) {
            case "include", "include_if_exists", "include_dir" -> include(name, value, file, depth, location);
            default -> entries.add(new Entry(name, value, location));
        }
    }

    private void include(String directive, String value, Path from, int depth, Location location) {
        if (depth >= MAX_INCLUDE_DEPTH) {
            throw new AgentConfigException(
                    location + ": includes are nested more deeply than the maximum of " + MAX_INCLUDE_DEPTH);
        }
        Path target = from.toAbsolutePath().resolveSibling(value);
        if (directive.equals("include_dir")) {
            filesIn(target, location).forEach(file -> readFile(file, depth + 1));
        } else if (directive.equals("include") || Files.exists(target)) {
            readFile(target, depth + 1);
        }
    }

    private static List<Path> filesIn(Path directory, Location location) {
        try {
            return RepmgrConf.includedFiles(directory);
        } catch (IOException e) {
            throw new AgentConfigException(location + ": cannot read include_dir '" + directory + "'");
        }
    }
}
