package io.pgbaton.contracts.conf;

import io.pgbaton.contracts.text.ByteOrderMark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads a repmgr.conf as repmgr 5 does. It differs from agent.conf ([ConfLine]) in these ways:
///
/// - A backslash in a quoted value starts an escape sequence.
/// - Setting names are case-sensitive.
/// - The last value of a repeated setting applies. Tablespace mappings are joined with commas.
/// - An integer ends at the first character that is not a digit, and an empty integer is zero.
/// - Comments may use any encoding.
public final class RepmgrConf {

    private static final int MAX_INCLUDE_DEPTH = 10;
    private static final Pattern QUOTED = Pattern.compile("[^'#]*+'((?:[^'\\\\]|\\\\.|'')*+)'", Pattern.DOTALL);
    private static final Pattern ESCAPE = Pattern.compile("''|\\\\([0-7]{1,3})|\\\\(.)", Pattern.DOTALL);
    private static final Pattern INTEGER_NAME = Pattern.compile("node_id|priority|.*_(?:timeout|warning|critical)");
    private static final Pattern INTEGER = Pattern.compile("\\s*+\\+?(-?\\d++).*", Pattern.DOTALL);

    private final Map<String, String> settings = new LinkedHashMap<>();

    private RepmgrConf() {}

    /// Returns the settings of `file` and of the files that it includes.
    ///
    /// @throws IllegalArgumentException with a message for the user, if a file is unreadable or invalid
    public static Map<String, String> read(Path file) {
        RepmgrConf conf = new RepmgrConf();
        conf.readFile(file, 0);
        return conf.settings;
    }

    /// Returns the files that `include_dir` reads from `directory`, in order.
    public static List<Path> includedFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".conf")
                            && !file.getFileName().toString().startsWith(".")
                            && !Files.isDirectory(file))
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void readFile(Path file, int depth) {
        try {
            if (depth > MAX_INCLUDE_DEPTH) {
                throw new IllegalArgumentException(
                        file + ": includes are nested more deeply than the maximum of " + MAX_INCLUDE_DEPTH);
            }
            // One character per byte, because an octal escape stands for a byte.
            List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
            for (int i = 0; i < lines.size(); i++) {
                readLine(ByteOrderMark.without(lines.get(i)).strip(), file, i + 1, depth);
            }
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException(e.getFile() + ": no such file", e);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + ": cannot read the file: " + e.getMessage(), e);
        }
    }

    private void readLine(String line, Path file, int number, int depth) throws IOException {
        switch (ConfLine.parse(withoutEscapes(line))) {
            case ConfLine.Blank _ -> {}
            case ConfLine.Wrong(String why) ->
                throw new IllegalArgumentException(file.getFileName() + " line " + number + ": " + why);
            case ConfLine.Setting setting -> {
                String name = setting.name();
                String value =
                        new String(setting.value().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
                switch (name) {
                    case "include", "include_if_exists", "include_dir" ->
                        include(name, file.toAbsolutePath().resolveSibling(value), depth + 1);
                    default -> put(line.substring(0, name.length()), value);
                }
            }
        }
    }

    private void include(String directive, Path target, int depth) throws IOException {
        if (directive.equals("include_dir")) {
            includedFiles(target).forEach(file -> readFile(file, depth));
        } else if (directive.equals("include") || Files.exists(target)) {
            readFile(target, depth);
        }
    }

    private void put(String name, String value) {
        if (name.equals("tablespace_mapping")) {
            settings.merge(name, value.replace("\\=", "="), (earlier, next) -> earlier + "," + next);
        } else if (INTEGER_NAME.matcher(name).matches()) {
            settings.put(name, value.isEmpty() ? "0" : INTEGER.matcher(value).replaceFirst("$1"));
        } else {
            settings.put(name, value);
        }
    }

    /// Rewrites a quoted value in the syntax of [ConfLine].
    public static String withoutEscapes(String line) {
        Matcher quoted = QUOTED.matcher(line);
        if (!quoted.lookingAt()) {
            return line;
        }
        String value = ESCAPE.matcher(quoted.group(1))
                .replaceAll(escape -> Matcher.quoteReplacement(unescaped(escape.group())));
        return line.substring(0, quoted.start(1)) + value.replace("'", "''") + line.substring(quoted.end(1));
    }

    private static String unescaped(String escape) {
        char first = escape.charAt(1);
        if (first >= '0' && first <= '7') {
            return Character.toString(Integer.parseInt(escape.substring(1), 8) & 0xFF);
        }
        int control = "bfnrt".indexOf(first);
        return Character.toString(control < 0 ? first : "\b\f\n\r\t".charAt(control));
    }
}
