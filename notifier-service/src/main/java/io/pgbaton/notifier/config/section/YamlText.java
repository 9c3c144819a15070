package io.pgbaton.notifier.config.section;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Collectors;

/// Parses YAML (and therefore JSON) and finds the line on which a field is defined.
public final class YamlText {

    private static final ObjectMapper YAML = new YAMLMapper(YAMLFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build());

    private final String targetPath;
    private final Deque<Level> open = new ArrayDeque<>();
    private int nearest = -1;
    private int line;

    private YamlText(String targetPath) {
        this.targetPath = targetPath;
    }

    /// Parses the text. `file` is used in error messages and is empty for text submitted through the API.
    public static JsonNode tree(String file, String yaml) throws InvalidSubscriptionsException {
        try {
            return YAML.readTree(yaml);
        } catch (JsonProcessingException e) {
            int lineNumber = e.getLocation() == null ? 0 : e.getLocation().getLineNr();
            throw new InvalidSubscriptionsException(
                    file, lineNumber, "", "invalid YAML: " + describe(e) + nonBreakingSpaceHint(yaml));
        }
    }

    /// Extracts the parser's context and problem, dropping the indented lines with positions and source excerpts.
    private static String describe(JsonProcessingException e) {
        String words = e.getOriginalMessage()
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith(" "))
                .collect(Collectors.joining(": "));
        return words.isEmpty() ? "unreadable" : words;
    }

    /// Text copied from a web page or chat may contain invisible non-breaking spaces.
    private static String nonBreakingSpaceHint(String yaml) {
        int index = yaml.indexOf('\u00A0');
        return index < 0
                ? ""
                : "; line " + yaml.substring(0, index + 1).lines().count()
                        + " contains a non-breaking space (U+00A0), which YAML does not treat as whitespace";
    }

    /// Returns the line of a field such as `subscriptions[1].to`, or of its closest ancestor if it is missing.
    /// Returns 0 if the text cannot be parsed.
    public static int lineOf(String yaml, String field) {
        YamlText search = new YamlText(field);
        try (JsonParser parser = YAML.getFactory().createParser(yaml)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                search.visit(token, parser);
            }
            return search.line;
        } catch (IOException e) {
            return 0;
        }
    }

    /// The list or mapping that is being parsed.
    private static final class Level {
        private final String path;
        private final boolean isList;
        private int index = -1;
        private String name = "";

        private Level(String path, boolean isList) {
            this.path = path;
            this.isList = isList;
        }

        private String currentPath() {
            if (isList) {
                return path + "[" + index + "]";
            }
            return path.isEmpty() ? name : path + "." + name;
        }
    }

    private void visit(JsonToken token, JsonParser parser) throws IOException {
        Level level = open.peek();
        if (token.isStructEnd()) {
            open.pop();
            return;
        }
        if (token == JsonToken.FIELD_NAME && level != null) {
            level.name = String.valueOf(parser.currentName());
            compare(level.currentPath(), parser);
            return;
        }
        if (level != null && level.isList) {
            level.index++;
            compare(level.currentPath(), parser);
        }
        if (token.isStructStart()) {
            open.push(new Level(level == null ? "" : level.currentPath(), token == JsonToken.START_ARRAY));
        }
    }

    private void compare(String currentPath, JsonParser parser) {
        boolean isPrefix = targetPath.equals(currentPath)
                || targetPath.startsWith(currentPath + ".")
                || targetPath.startsWith(currentPath + "[");
        if (isPrefix && currentPath.length() > nearest) {
            nearest = currentPath.length();
            line = parser.currentTokenLocation().getLineNr();
        }
    }
}
