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
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Reads and writes configuration files. A failure ends the command.
public final class HostFiles {

    public static final Path ETC = Path.of("/etc/pgbaton");

    private HostFiles() {}

    /// Atomically replaces a file in a directory of root. `owner` and `mode` are arguments of `chown` and `chmod`.
    public static void write(Path file, String text, String owner, String mode) {
        try {
            PrivateFile.write(file, text);
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot write " + file + ": " + e);
        }
        HostCommand.of("chmod", mode, file).run();
        HostCommand.of("chown", owner, file).run();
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
