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

    static JsonShape text(int longest) {
        return text("a text of 1 to " + longest + " characters", text -> !text.isEmpty() && text.length() <= longest);
    }

    static JsonShape matching(String pattern) {
        return text("a text that matches " + pattern, text -> text.matches(pattern));
    }

    static JsonShape word(String... words) {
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

    static JsonShape yesOrNo() {
        return (at, value) -> value.isBoolean() ? List.of() : List.of(at + " is neither true nor false");
    }

    static JsonShape number(int least, int most) {
        return (at, value) -> value.isInt() && value.intValue() >= least && value.intValue() <= most
                ? List.of()
                : List.of(at + " is not a number from " + least + " to " + most);
    }

    static JsonShape list(int most, JsonShape element) {
        return (at, value) -> {
            if (!value.isArray() || value.isEmpty() || value.size() > most) {
                return List.of(at + " is not a list of 1 to " + most);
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
    record Fields(Set<String> needed, Map<String, JsonShape> shapes) implements JsonShape {

        /// Adds a required field.
        public Fields with(String name, JsonShape shape) {
            Set<String> all = new LinkedHashSet<>(needed);
            all.add(name);
            return new Fields(all, may(name, shape).shapes);
        }

        /// Adds an optional field.
        public Fields may(String name, JsonShape shape) {
            Map<String, JsonShape> all = new LinkedHashMap<>(shapes);
            all.put(name, shape);
            return new Fields(needed, all);
        }

        @Override
        public List<String> problems(String at, JsonNode value) {
            if (!value.isObject()) {
                return List.of(at + " is not an object");
            }
            List<String> problems = new ArrayList<>();
            needed.stream()
                    .filter(name -> !value.has(name))
                    .forEach(name -> problems.add(at + "." + name + " is missing"));
            value.properties().forEach(each -> {
                JsonShape shape = shapes.get(each.getKey());
                problems.addAll(
                        shape == null
                                ? List.of(at + "." + each.getKey() + " is unknown")
                                : shape.problems(at + "." + each.getKey(), each.getValue()));
            });
            return problems;
        }
    }
}
