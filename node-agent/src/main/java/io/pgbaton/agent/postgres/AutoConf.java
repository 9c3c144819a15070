package io.pgbaton.agent.postgres;

import io.pgbaton.agent.state.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Edits `postgresql.auto.conf` while the server is down, or if it refuses `ALTER SYSTEM`. The file takes
/// precedence over `postgresql.conf`. Other tools also write to it, in any encoding, so unchanged lines are
/// preserved byte for byte.
public record AutoConf(Path file) {

    /// An edit bypasses PostgreSQL's lock, and would undo a concurrent change by another thread.
    static final Object LOCK = new Object();

    /// Returns the last value of the setting, as PostgreSQL does. Empty if it is not set or the file is unreadable.
    public Optional<String> get(String name) {
        return Optional.ofNullable(values().get(name));
    }

    /// Like [#get], for all settings.
    public Map<String, String> values() {
        Map<String, String> values = new HashMap<>();
        try {
            lines().forEach(line -> values.put(nameOf(line), valueOf(line)));
        } catch (IOException _) {
            return Map.of();
        }
        values.remove("");
        return Map.copyOf(values);
    }

    public FileTime lastModified() throws IOException {
        return Files.exists(file) ? Files.getLastModifiedTime(file) : FileTime.fromMillis(0);
    }

    /// Sets values. Writes nothing if a value contains a line break, which would inject another setting.
    public void set(Map<String, String> settings) throws IOException {
        change(settings, List.of());
    }

    /// Removes and sets values in one write.
    public void change(Map<String, String> settings, List<String> removed) throws IOException {
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            if (setting.getValue().chars().anyMatch(c -> c == '\n' || c == '\r' || c == 0)) {
                throw new IOException(setting.getKey() + " cannot be set to a value that contains line breaks");
            }
        }
        synchronized (LOCK) {
            List<String> kept = new ArrayList<>(lines().stream()
                    .filter(line -> !settings.containsKey(nameOf(line)) && !removed.contains(nameOf(line)))
                    .toList());
            new LinkedHashMap<>(settings)
                    .forEach((name, value) -> kept.add(name + " = '" + bytes(escapeForFile(value)) + "'"));
            replace(kept);
        }
    }

    /// Removes the setting, so that the value in `postgresql.conf` applies.
    public void remove(String name) throws IOException {
        change(Map.of(), List.of(name));
    }

    /// Escapes a value for an SQL string literal.
    public static String escaped(String value) {
        return value.replace("'", "''");
    }

    /// Escapes a value for this file, where a backslash is also an escape character.
    private static String escapeForFile(String value) {
        return value.replace("\\", "\\\\").replace("'", "''");
    }

    private void replace(List<String> lines) throws IOException {
        DurableFiles.replace(file, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    /// Reads the file with one character per byte.
    private List<String> lines() throws IOException {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private static String bytes(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static String text(String bytes) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /// Returns the setting's name in lower case, or an empty string for a comment.
    private static String nameOf(String line) {
        int from = 0;
        while (from < line.length() && isBlank(line.charAt(from))) {
            from++;
        }
        return line.substring(from, endOfName(line, from)).toLowerCase(java.util.Locale.ROOT);
    }

    private static int endOfName(String line, int from) {
        int end = from;
        while (end < line.length() && isNameCharacter(line.charAt(end))) {
            end++;
        }
        return end;
    }

    private static boolean isNameCharacter(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '.';
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\r';
    }

    /// Parses the value. The equals sign is optional, and so are quotes around simple values.
    private static String valueOf(String line) {
        int at = 0;
        while (at < line.length() && isBlank(line.charAt(at))) {
            at++;
        }
        at = endOfName(line, at);
        while (at < line.length() && (isBlank(line.charAt(at)) || line.charAt(at) == '=')) {
            at++;
        }
        if (at < line.length() && line.charAt(at) == '\'') {
            return text(quoted(line, at + 1));
        }
        int end = at;
        while (end < line.length() && !isBlank(line.charAt(end)) && line.charAt(end) != '#') {
            end++;
        }
        return text(line.substring(at, end));
    }

    private static String quoted(String line, int from) {
        StringBuilder value = new StringBuilder();
        for (int i = from; i < line.length(); i++) {
            char c = line.charAt(i);
            char next = i + 1 < line.length() ? line.charAt(i + 1) : 0;
            if (c == '\'' && next != '\'') {
                break;
            }
            boolean escapes = c == '\'' || (c == '\\' && next != 0);
            value.append(escapes ? next : c);
            i += escapes ? 1 : 0;
        }
        return value.toString();
    }
}
