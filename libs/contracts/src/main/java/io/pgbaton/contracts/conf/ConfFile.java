package io.pgbaton.contracts.conf;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Reads agent.conf: one [ConfLine] per line, with `include`, `include_if_exists` and `include_dir`.
public final class ConfFile {

    /// Far above any real value. Anything longer is the content of some other file.
    public static final int MAX_VALUE_LENGTH = 16_384;

    private static final int MAX_INCLUDE_DEPTH = 10;

    /// A setting as written, and its location.
    public record Entry(String name, String value, Location location) {}

    public record Location(Path file, int line) {
        @Override
        public String toString() {
            return file.getFileName() + " line " + line;
        }
    }

    private final List<Entry> entries = new ArrayList<>();
    private final boolean strict;

    private ConfFile(boolean strict) {
        this.strict = strict;
    }

    /// Returns the settings in the order in which they were read, including duplicates. Throws
    /// [IllegalArgumentException] at the first problem.
    public static List<Entry> read(Path file) {
        ConfFile parser = new ConfFile(true);
        parser.readFile(file, 0);
        return List.copyOf(parser.entries);
    }

    /// Like [#read] for the `lines` of `file`, but skips invalid lines and unreadable includes. The CLI may lack the
    /// agent's permissions, and must work while the file has a mistake.
    public static List<Entry> readUsable(Path file, List<String> lines) {
        ConfFile parser = new ConfFile(false);
        parser.readLines(file, lines, 0);
        return List.copyOf(parser.entries);
    }

    /// Replaces invalid UTF-8, for readers that need only ASCII settings.
    public static List<String> linesInAnyEncoding(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    private void problem(String message) {
        if (strict) {
            throw new IllegalArgumentException(message);
        }
    }

    private void readFile(Path file, int depth) {
        try {
            readLines(file, strict ? Files.readAllLines(file) : linesInAnyEncoding(file), depth);
        } catch (NoSuchFileException _) {
            problem(file + ": no such file");
        } catch (CharacterCodingException _) {
            problem(file + ": not valid UTF-8");
        } catch (IOException e) {
            problem(file + ": cannot read the file: " + e.getMessage());
        }
    }

    private void readLines(Path file, List<String> lines, int depth) {
        for (int i = 0; i < lines.size(); i++) {
            Location location = new Location(file, i + 1);
            switch (ConfLine.parse(lines.get(i))) {
                case ConfLine.Blank _ -> {}
                case ConfLine.Wrong(String reason) -> problem(location + ": " + reason);
                case ConfLine.Setting(String name, String value) ->
                    readSetting(new Entry(name, value, location), depth);
            }
        }
    }

    private void readSetting(Entry entry, int depth) {
        if (entry.value().length() > MAX_VALUE_LENGTH) {
            problem(entry.location() + ": " + entry.name() + ": the value has "
                    + entry.value().length() + " characters, but the maximum is " + MAX_VALUE_LENGTH);
        }
        switch (entry.name()) {
            case "include", "include_if_exists", "include_dir" -> include(entry, depth);
            default -> entries.add(entry);
        }
    }

    private void include(Entry directive, int depth) {
        Path target = directive.location().file().toAbsolutePath().resolveSibling(directive.value());
        if (depth >= MAX_INCLUDE_DEPTH) {
            problem(directive.location() + ": includes are nested more deeply than the maximum of "
                    + MAX_INCLUDE_DEPTH);
        } else if (directive.name().equals("include_dir")) {
            try {
                RepmgrConf.includedFiles(target).forEach(file -> readFile(file, depth + 1));
            } catch (IOException _) {
                problem(directive.location() + ": cannot read include_dir '" + target + "'");
            }
        } else if (strict ? directive.name().equals("include") || Files.exists(target) : Files.isRegularFile(target)) {
            readFile(target, depth + 1);
        }
    }
}
