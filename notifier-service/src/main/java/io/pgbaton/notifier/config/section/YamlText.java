package io.pgbaton.notifier.config.section;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.pgbaton.contracts.text.Blanks;
import io.pgbaton.contracts.text.ByteOrderMark;
import io.pgbaton.contracts.text.PrintableText;
import java.io.StringReader;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/// Parses YAML (and therefore JSON) and finds the line on which a field is defined. Aliases and merge keys are
/// expanded, and the documents of a stream are combined.
public final class YamlText {

    private static final int MAX_DEPTH = 50;

    /// The limit after expansion, in characters of paths and values.
    private static final int MAX_SIZE = 20_000_000;

    /// The size that each value counts in addition, which limits their number to 200,000.
    private static final int VALUE_SIZE = 100;

    /// Where a no-break space can only be meant as a space: in the indentation and around a key.
    private static final Pattern LAYOUT = Pattern.compile(
            "(?m)(?:^|[{,])[ \\u00A0-]*+[\\w\"'*?<-]++[ \\u00A0]*+:[ \\u00A0]*+|^[ \\u00A0-]++|(?<![ \\u00A0])[ \\u00A0]++$");

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,17})(\\.\\d{1,17})?");

    private final String file;
    private final Map<String, Integer> lines = new HashMap<>();
    private long size;

    private YamlText(String file) {
        this.file = file;
    }

    /// Parses the text. `file` is used in error messages and is empty for text submitted through the API.
    public static JsonNode tree(String file, String yaml) throws InvalidSubscriptionsException {
        return new YamlText(file).parse(yaml);
    }

    /// Returns the line of a field such as `subscriptions[1].to`, or of its closest ancestor if it is missing.
    /// Returns 0 if the text cannot be parsed.
    public static int lineOf(String yaml, String field) {
        YamlText text = new YamlText("");
        try {
            text.parse(yaml);
        } catch (InvalidSubscriptionsException _) {
            return 0;
        }
        String path = field;
        while (!path.isEmpty() && !text.lines.containsKey(path)) {
            path = path.substring(0, Math.max(0, Math.max(path.lastIndexOf('.'), path.lastIndexOf('['))));
        }
        return text.lines.getOrDefault(path, 0);
    }

    private JsonNode parse(String yaml) throws InvalidSubscriptionsException {
        String text = LAYOUT.matcher(ByteOrderMark.without(yaml))
                .replaceAll(found -> Matcher.quoteReplacement(found.group().replace('\u00A0', ' ')));
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        JsonNode all = MissingNode.getInstance();
        try {
            for (Node document : new Yaml(options).composeAll(new StringReader(text))) {
                all = add(all, document, "", 0);
            }
            return all;
        } catch (MarkedYAMLException e) {
            // The exception's own message quotes the source, which may contain a secret.
            String hint =
                    e.getProblem().contains("undefined alias") ? "; put a pattern that starts with * in quotes" : "";
            throw invalid(
                    e.getProblemMark(), (e.getContext() == null ? "" : e.getContext() + ": ") + e.getProblem() + hint);
        } catch (YAMLException e) {
            throw new InvalidSubscriptionsException(file, 0, "", "invalid YAML: " + e.getMessage());
        }
    }

    /// Converts `node` and combines it with the value that earlier documents have at the same path.
    private JsonNode add(JsonNode earlier, Node node, String path, int depth) throws InvalidSubscriptionsException {
        count(node, path, depth);
        if (node.getTag().equals(Tag.NULL)) {
            return earlier.isMissingNode() && depth > 0 ? NullNode.getInstance() : earlier;
        }
        boolean isNew = earlier.isMissingNode() || earlier.isNull();
        if (node instanceof MappingNode mapping && (isNew || earlier.isObject())) {
            ObjectNode object = isNew ? JsonNodeFactory.instance.objectNode() : (ObjectNode) earlier;
            for (Map.Entry<String, NodeTuple> entry : entries(mapping, depth).entrySet()) {
                String child = located(
                        path.isEmpty() ? entry.getKey() : path + "." + entry.getKey(),
                        entry.getValue().getKeyNode());
                object.set(
                        entry.getKey(),
                        add(object.path(entry.getKey()), entry.getValue().getValueNode(), child, depth + 1));
            }
            return object;
        }
        if (node instanceof SequenceNode sequence && (isNew || earlier.isArray())) {
            ArrayNode array = isNew ? JsonNodeFactory.instance.arrayNode() : (ArrayNode) earlier;
            for (Node element : sequence.getValue()) {
                array.add(add(
                        MissingNode.getInstance(),
                        element,
                        located(path + "[" + array.size() + "]", element),
                        depth + 1));
            }
            return array;
        }
        if (node instanceof SequenceNode
                && depth == 0
                && earlier.path("subscriptions").isArray()) {
            // a separator in the middle of the list
            add(earlier.path("subscriptions"), node, "subscriptions", 1);
            return earlier;
        }
        if (node instanceof ScalarNode scalar && (isNew || earlier.equals(value(scalar)))) {
            return value(scalar);
        }
        throw invalid(
                node.getStartMark(),
                (path.isEmpty() ? "this document" : path) + " conflicts with a document before the --- line");
    }

    /// Applies merge keys. A mapping's own keys take precedence, followed by those that are merged first.
    private Map<String, NodeTuple> entries(MappingNode mapping, int depth) throws InvalidSubscriptionsException {
        Map<String, NodeTuple> entries = new LinkedHashMap<>();
        List<Node> merged = new ArrayList<>();
        for (NodeTuple tuple : mapping.getValue()) {
            if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                throw invalid(tuple.getKeyNode().getStartMark(), "a key must be a single value");
            }
            if (key.getTag().equals(Tag.MERGE)) {
                merged.addAll(
                        tuple.getValueNode() instanceof SequenceNode list
                                ? list.getValue()
                                : List.of(tuple.getValueNode()));
            } else if (entries.put(Blanks.strip(key.getValue()), tuple) != null) {
                throw invalid(key.getStartMark(), "Duplicate field '" + key.getValue() + "'");
            }
        }
        for (Node source : merged) {
            if (!(source instanceof MappingNode other)) {
                throw invalid(source.getStartMark(), "<< requires a mapping or a list of mappings");
            }
            size += (long) other.getValue().size() * VALUE_SIZE;
            count(other, "", depth);
            entries(other, depth + 1).forEach(entries::putIfAbsent);
        }
        return entries;
    }

    /// Leaves values such as `no`, `010` and `08:00` as text, unlike YAML 1.1.
    private static JsonNode value(ScalarNode scalar) {
        String text = scalar.getValue();
        if (scalar.getTag().equals(Tag.BOOL) && text.matches("(?i)true|false")) {
            return BooleanNode.valueOf(Boolean.parseBoolean(text));
        }
        if (!scalar.getTag().equals(Tag.STR) && NUMBER.matcher(text).matches()) {
            return text.matches("-?\\d{1,9}")
                    ? IntNode.valueOf(Integer.parseInt(text))
                    : DecimalNode.valueOf(new BigDecimal(text));
        }
        return TextNode.valueOf(text);
    }

    private void count(Node node, String path, int depth) throws InvalidSubscriptionsException {
        size += VALUE_SIZE
                + path.length()
                + (node instanceof ScalarNode scalar ? scalar.getValue().length() : 0);
        if (depth > MAX_DEPTH) {
            throw invalid(
                    node.getStartMark(),
                    "an alias refers to itself, or values are nested more than " + MAX_DEPTH + " deep");
        }
        if (size > MAX_SIZE) {
            throw invalid(
                    node.getStartMark(),
                    "the text is too large after expanding its aliases (about 150,000 values or 20 MB)");
        }
    }

    private String located(String path, Node node) {
        lines.putIfAbsent(path, node.getStartMark().getLine() + 1);
        return path;
    }

    private InvalidSubscriptionsException invalid(Mark at, String problem) {
        return new InvalidSubscriptionsException(
                file, at.getLine() + 1, "", "invalid YAML: " + PrintableText.of(problem));
    }
}
