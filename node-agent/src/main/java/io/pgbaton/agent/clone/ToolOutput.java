package io.pgbaton.agent.clone;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Parses the output of a backup tool.
public final class ToolOutput {

    private static final ObjectMapper JSON = new ObjectMapper();

    private ToolOutput() {}

    /// Parses JSON output, skipping any warnings before it.
    static JsonNode json(String output) throws IOException {
        List<String> lines = output.lines()
                .dropWhile(line -> !line.startsWith("{") && !line.startsWith("["))
                .toList();
        try {
            if (!lines.isEmpty()) {
                return JSON.readTree(String.join("\n", lines));
            }
        } catch (JsonProcessingException e) {
            // Reported below with the tool's own message.
        }
        throw new IOException(reason(output));
    }

    /// Returns the first error line, or else the last line.
    public static String reason(String output) {
        List<String> lines = output.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        return lines.stream()
                .filter(line -> line.startsWith("ERROR") || line.contains(" ERROR:"))
                .findFirst()
                .orElse(lines.isEmpty() ? "no output" : lines.getLast());
    }

    static String text(JsonNode node, String name) throws IOException {
        String text = node.path(name).asText("");
        if (text.isEmpty()) {
            throw new IOException("its output for the latest backup has no \"" + name
                    + "\" field; the tool's version may be too old");
        }
        return text;
    }

    static List<Backup.Tablespace> tablespaces(JsonNode entries, String location) {
        List<Backup.Tablespace> tablespaces = new ArrayList<>();
        for (JsonNode entry : entries) {
            tablespaces.add(new Backup.Tablespace(
                    entry.path("name").asText(), Path.of(entry.path(location).asText())));
        }
        return tablespaces;
    }
}
