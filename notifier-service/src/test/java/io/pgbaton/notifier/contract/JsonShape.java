package io.pgbaton.notifier.contract;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.text.PrintableText;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// A JSON schema transcribed from a receiver's documentation. Unknown fields are rejected.
@FunctionalInterface
public interface JsonShape {

    /// Returns one message for each violation at or below the path `at`.
    List<String> problems(String at, JsonNode value);

    private static JsonShape text(String what, Predicate<String> fits) {
        return (at, value) -> value.isTextual() && fits.test(value.textValue())
                ? List.of()
                : List.of(at + " is not " + what + ": " + PrintableText.shortened(value.toString(), 60));
    }

    static JsonShape text(int maxLength) {
        return text(
                "a text of 1 to " + maxLength + " characters", text -> !text.isEmpty() && text.length() <= maxLength);
    }

    static JsonShape matching(String pattern) {
        return text("a text that matches " + pattern, text -> text.matches(pattern));
    }

    static JsonShape oneOf(String... words) {
        return text("one of " + String.join(", ", words), List.of(words)::contains);
    }

    static JsonShape time() {
        return text("a time", text -> {
            try {
                return Instant.parse(text).isAfter(Instant.EPOCH);
            } catch (DateTimeException e) {
                return false;
            }
        });
    }

    static JsonShape bool() {
        return (at, value) -> value.isBoolean() ? List.of() : List.of(at + " is neither true nor false");
    }

    static JsonShape number(int min, int max) {
        return (at, value) -> value.isInt() && value.intValue() >= min && value.intValue() <= max
                ? List.of()
                : List.of(at + " is not a number from " + min + " to " + max);
    }

    static JsonShape list(int max, JsonShape element) {
        return (at, value) -> {
            if (!value.isArray() || value.isEmpty() || value.size() > max) {
                return List.of(at + " is not a list of 1 to " + max);
            }
            List<String> problems = new ArrayList<>();
            for (int i = 0; i < value.size(); i++) {
                problems.addAll(element.problems(at + "[" + i + "]", value.get(i)));
            }
            return problems;
        };
    }

    /// An object whose keys match the pattern `name`.
    static JsonShape map(String name, JsonShape element) {
        return (at, value) -> {
            if (!value.isObject()) {
                return List.of(at + " is not an object");
            }
            List<String> problems = new ArrayList<>();
            value.properties().forEach(each -> {
                if (!each.getKey().matches(name)) {
                    problems.add(at + "." + each.getKey() + " is not a name that matches " + name);
                }
                problems.addAll(element.problems(at + "." + each.getKey(), each.getValue()));
            });
            return problems;
        };
    }

    static Fields fields() {
        return new Fields(Set.of(), Map.of());
    }

    /// An object with required and optional fields.
    record Fields(Set<String> required, Map<String, JsonShape> shapes) implements JsonShape {

        /// Adds a required field.
        public Fields with(String name, JsonShape shape) {
            Set<String> all = new LinkedHashSet<>(required);
            all.add(name);
            return new Fields(all, optional(name, shape).shapes);
        }

        /// Adds an optional field.
        public Fields optional(String name, JsonShape shape) {
            Map<String, JsonShape> all = new LinkedHashMap<>(shapes);
            all.put(name, shape);
            return new Fields(required, all);
        }

        @Override
        public List<String> problems(String at, JsonNode value) {
            if (!value.isObject()) {
                return List.of(at + " is not an object");
            }
            List<String> problems = new ArrayList<>();
            required.stream()
                    .filter(name -> !value.has(name))
                    .forEach(name -> problems.add(at + "." + name + " is missing"));
            value.properties().forEach(each -> {
                JsonShape shape = shapes.get(each.getKey());
                problems.addAll(
                        shape == null
                                ? List.of(at + "." + each.getKey() + " is unknown")
                                : shape.problems(at + "." + each.getKey(), each.getValue()));
            });
            return List.copyOf(problems);
        }
    }
}
