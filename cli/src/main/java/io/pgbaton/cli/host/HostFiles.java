package io.pgbaton.cli.host;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.text.Blanks;
import io.pgbaton.contracts.text.ByteOrderMark;
import io.pgbaton.credentials.PrivateFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Reads and writes configuration files. A failure ends the command.
public final class HostFiles {

    public static final Path ETC = Path.of("/etc/pgbaton");

    private HostFiles() {}

    /// Atomically replaces a file in a directory of root. `owner` and `mode` are arguments of `chown` and `chmod`.
    public static void write(Path file, String text, String owner, String mode) {
        Path staged = file.resolveSibling("." + file.getFileName() + ".staged");
        try {
            PrivateFile.write(staged, text);
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot write " + file + ": " + e);
        }
        HostCommand.of(
                        "sh",
                        "-ec",
                        "chown $1 \"$3\"; chmod $2 \"$3\"; mv -T \"$3\" \"$4\"; sync \"${4%/*}\"",
                        "sh",
                        owner,
                        mode,
                        staged,
                        file)
                .run();
    }

    /// Sets properties in a file of root, and removes those with an empty value. Other lines, the owner and the mode
    /// are kept.
    public static void update(Path file, Map<String, String> changes) {
        Map<String, String> current = readProperties(file);
        if (changes.entrySet().stream()
                .anyMatch(change -> !change.getValue().equals(current.getOrDefault(change.getKey(), "")))) {
            Map<String, String> added = new HashMap<>(changes);
            added.values().removeIf(String::isEmpty);
            String[] access =
                    HostCommand.of("stat", "-Lc", "%u:%g %a", file).run().split(" ", 2);
            write(file, without(read(file), changes.keySet()) + properties(added), access[0], access[1]);
        }
    }

    /// Removes properties, with their continuation lines, from the text of a file.
    public static String without(String text, Set<String> names) {
        StringBuilder kept = new StringBuilder();
        boolean continued = false;
        boolean removed = false;
        for (String line : text.lines().toList()) {
            String start = Blanks.strip(line);
            removed = continued ? removed : names.contains(Blanks.strip(start.split("[=:\\s]", 2)[0]));
            continued = (continued || !start.matches("[#!].*"))
                    && (line.length() - line.replaceFirst("\\\\+$", "").length()) % 2 == 1;
            kept.append(removed ? "" : line + "\n");
        }
        return kept + (continued && !removed ? "\n" : "");
    }

    public static String read(Path file) {
        try {
            return ByteOrderMark.without(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot read " + file + ": " + e);
        }
    }

    public static Map<String, String> readProperties(Path file) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(read(file)));
        } catch (IOException | IllegalArgumentException e) {
            throw CommandFailed.badConfig("cannot read " + file + ": " + e.getMessage());
        }
        Map<String, String> values = new TreeMap<>();
        properties
                .stringPropertyNames()
                .forEach(name -> values.put(
                        Blanks.strip(name),
                        Blanks.strip(properties.getProperty(name)).replaceFirst("^([\"'])([^\"']*)\\1$", "$2")));
        return values;
    }

    /// Formats settings as a properties file, sorted by name.
    public static String properties(Map<String, String> settings) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(settings)
                .forEach((name, value) -> text.append(name)
                        .append(value.matches("(?s)[ \\t\\f].*") ? "=\\" : "=")
                        .append(value.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r"))
                        .append('\n'));
        return text.toString();
    }

    /// Returns the sorted entries of a directory, or none if it does not exist.
    public static List<Path> list(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (NoSuchFileException | NotDirectoryException _) {
            return List.of();
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot list " + directory + ": " + e);
        }
    }
}
