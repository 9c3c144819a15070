package io.pgbaton.notifier.config.section;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.pgbaton.contracts.text.Blanks;
import io.pgbaton.contracts.text.SpellingSuggester;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// A node of the subscriptions file with its path, so that every error can name the file and the location.
public record ConfigNode(Path file, String path, JsonNode node) {

    public InvalidSubscriptionsException invalid(String problem) {
        return new InvalidSubscriptionsException(file.toString(), 0, path, problem);
    }

    public ConfigNode at(String key) {
        JsonNode child = node.has(key)
                ? node.get(key)
                : node.propertyStream()
                        .filter(each -> each.getKey().equalsIgnoreCase(key))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(null);
        return new ConfigNode(
                file, path.isEmpty() ? key : path + "." + key, child == null ? MissingNode.getInstance() : child);
    }

    /// Returns false if the key is missing or has no value.
    public boolean isPresent() {
        return !node.isMissingNode() && !node.isNull();
    }

    public void allowOnly(Set<String> keys) throws InvalidSubscriptionsException {
        if (!node.isObject()) {
            throw invalid("expected a mapping with the keys " + String.join(", ", new TreeSet<>(keys)));
        }
        Set<String> seen = new HashSet<>();
        for (String name : (Iterable<String>) node::fieldNames) {
            String key = name.toLowerCase(Locale.ROOT);
            if (!seen.add(key)) {
                throw invalid("the key \"" + key + "\" is set twice");
            }
            // Top-level keys that start with x- hold anchors.
            if (!keys.contains(key) && !(path.isEmpty() && key.startsWith("x-"))) {
                throw invalid("unknown key \"" + name + "\"; allowed keys are " + String.join(", ", new TreeSet<>(keys))
                        + SpellingSuggester.suggest(name, keys));
            }
        }
    }

    public void allowOnly(List<KeyDefinition> keys) throws InvalidSubscriptionsException {
        allowOnly(keys.stream().map(KeyDefinition::name).collect(Collectors.toSet()));
    }

    public String text() throws InvalidSubscriptionsException {
        if (!isPresent()) {
            throw invalid("a value is required");
        }
        if (!node.isValueNode() || node.asText().isBlank()) {
            throw invalid("expected a single value");
        }
        return Blanks.strip(node.asText());
    }

    public Optional<String> optionalText() throws InvalidSubscriptionsException {
        return isPresent() ? Optional.of(text()) : Optional.empty();
    }

    public boolean asBoolean() throws InvalidSubscriptionsException {
        if (!isPresent()) {
            return false;
        }
        if (!text().matches("(?i)true|yes|on|false|no|off")) {
            throw invalid("\"" + node.asText() + "\" must be true or false");
        }
        return text().matches("(?i)true|yes|on");
    }

    public int number(int defaultValue, int min, int max) throws InvalidSubscriptionsException {
        if (!isPresent()) {
            return defaultValue;
        }
        int value = text().matches("\\+?\\d{1,9}") ? Integer.parseInt(text()) : Integer.MIN_VALUE;
        if (value < min || value > max) {
            throw invalid("\"" + node.asText() + "\" is not a number from " + min + " to " + max);
        }
        return value;
    }

    /// Returns a mapping of strings whose keys must match `pattern`.
    public Map<String, String> texts(String pattern) throws InvalidSubscriptionsException {
        Map<String, String> texts = new LinkedHashMap<>();
        if (!isPresent()) {
            return texts;
        }
        if (!node.isObject()) {
            throw invalid("expected a mapping");
        }
        for (String name : (Iterable<String>) node::fieldNames) {
            if (!name.matches(pattern)) {
                throw invalid("\"" + name + "\" is not a valid name: it must match " + pattern);
            }
            texts.put(name, at(name).text());
        }
        return texts;
    }

    /// Returns the values of a mapping.
    public List<ConfigNode> children() throws InvalidSubscriptionsException {
        if (!isPresent()) {
            return List.of();
        }
        if (!node.isObject()) {
            throw invalid("expected a mapping");
        }
        List<ConfigNode> children = new ArrayList<>();
        node.fieldNames().forEachRemaining(name -> children.add(at(name)));
        return List.copyOf(children);
    }

    /// Returns this node's key.
    public String name() {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    /// Returns the elements of a list. A single value is treated as a list of one.
    public List<ConfigNode> elements() throws InvalidSubscriptionsException {
        if (!isPresent()) {
            return List.of();
        }
        if (!node.isArray()) {
            return List.of(this);
        }
        List<ConfigNode> elements = new ArrayList<>();
        for (int i = 0; i < node.size(); i++) {
            elements.add(new ConfigNode(file, path + "[" + i + "]", node.get(i)));
        }
        return List.copyOf(elements);
    }
}
