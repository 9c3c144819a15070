package io.pgbaton.notifier.config.section;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// A node of the subscriptions file with its path, so that every error can name the file and the location.
public record Section(Path file, String path, JsonNode node) {

    public InvalidSubscriptions wrong(String what) {
        return new InvalidSubscriptions(file.toString(), 0, path, what);
    }

    public Section at(String key) {
        JsonNode child = node.get(key);
        return new Section(
                file, path.isEmpty() ? key : path + "." + key, child == null ? MissingNode.getInstance() : child);
    }

    /// Returns false if the key is missing or has no value.
    public boolean isThere() {
        return !node.isMissingNode() && !node.isNull();
    }

    public void allowOnly(Set<String> keys) throws InvalidSubscriptions {
        if (!node.isObject()) {
            throw wrong("expected a mapping with the keys " + String.join(", ", new TreeSet<>(keys)));
        }
        for (String name : (Iterable<String>) node::fieldNames) {
            if (!keys.contains(name)) {
                throw wrong("unknown key \"" + name + "\"; allowed keys are " + String.join(", ", new TreeSet<>(keys))
                        + Spelling.meant(name, keys));
            }
        }
    }

    public void allowOnly(List<KnownKey> keys) throws InvalidSubscriptions {
        allowOnly(keys.stream().map(KnownKey::name).collect(Collectors.toSet()));
    }

    public String text() throws InvalidSubscriptions {
        if (!isThere()) {
            throw wrong("a value is required");
        }
        if (!node.isValueNode() || node.asText().isBlank()) {
            throw wrong("expected a single value");
        }
        return node.asText().strip();
    }

    public Optional<String> optionalText() throws InvalidSubscriptions {
        return isThere() ? Optional.of(text()) : Optional.empty();
    }

    public boolean yesOrNo() throws InvalidSubscriptions {
        if (!isThere()) {
            return false;
        }
        if (!node.isBoolean()) {
            throw wrong("\"" + node.asText() + "\" must be true or false");
        }
        return node.asBoolean();
    }

    public int number(int otherwise, int lowest, int highest) throws InvalidSubscriptions {
        if (!isThere()) {
            return otherwise;
        }
        if (!node.isInt() || node.asInt() < lowest || node.asInt() > highest) {
            throw wrong("\"" + node.asText() + "\" is not a number from " + lowest + " to " + highest);
        }
        return node.asInt();
    }

    /// Returns a mapping of strings whose keys must match `pattern`.
    public Map<String, String> texts(String pattern) throws InvalidSubscriptions {
        Map<String, String> texts = new LinkedHashMap<>();
        if (!isThere()) {
            return texts;
        }
        if (!node.isObject()) {
            throw wrong("expected a mapping");
        }
        for (String name : (Iterable<String>) node::fieldNames) {
            if (!name.matches(pattern)) {
                throw wrong("\"" + name + "\" is not a valid name: it must match " + pattern);
            }
            texts.put(name, at(name).text());
        }
        return texts;
    }

    /// Returns the values of a mapping.
    public List<Section> named() throws InvalidSubscriptions {
        if (!isThere()) {
            return List.of();
        }
        if (!node.isObject()) {
            throw wrong("expected a mapping");
        }
        List<Section> named = new ArrayList<>();
        node.fieldNames().forEachRemaining(name -> named.add(at(name)));
        return named;
    }

    /// Returns this node's key.
    public String name() {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    /// Returns the elements of a list. A single value is treated as a list of one.
    public List<Section> each() throws InvalidSubscriptions {
        if (!isThere()) {
            return List.of();
        }
        if (!node.isArray()) {
            return List.of(this);
        }
        List<Section> elements = new ArrayList<>();
        for (int i = 0; i < node.size(); i++) {
            elements.add(new Section(file, path + "[" + i + "]", node.get(i)));
        }
        return elements;
    }
}
