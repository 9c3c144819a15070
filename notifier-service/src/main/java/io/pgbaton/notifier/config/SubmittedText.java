package io.pgbaton.notifier.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.notifier.config.section.InvalidSubscriptions;
import io.pgbaton.notifier.config.section.Section;
import io.pgbaton.notifier.config.section.YamlText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Subscriptions submitted as YAML or JSON, with the path of each one in the submitted text.
public record SubmittedText(String text, Map<String, String> places, List<ObjectNode> subscriptions) {

    /// Names appear unescaped in URLs.
    private static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,99}";

    private static final String ALL = "subscriptions";
    private static final Path NO_FILE = Path.of("");

    /// Parses a single subscription and assigns it `name`.
    public static SubmittedText one(String text, String name) throws InvalidSubscriptions {
        Section root = new Section(NO_FILE, "", YamlText.tree("", text));
        return new SubmittedText(text, Map.of(name, ""), List.of(named(root, name)));
    }

    /// Parses a list of subscriptions, either at the top level or under `subscriptions` as in the file.
    public static SubmittedText all(String text) throws InvalidSubscriptions {
        Section root = new Section(NO_FILE, "", YamlText.tree("", text));
        if (!root.node().isArray()) {
            root.allowOnly(Set.of(ALL));
        }
        List<ObjectNode> found = new ArrayList<>();
        Map<String, String> places = new LinkedHashMap<>();
        for (Section each : root.node().isArray() ? root.each() : root.at(ALL).each()) {
            String name = each.at(SharedSubscriptions.NAME).text();
            found.add(named(each, name));
            if (places.putIfAbsent(name, each.path()) != null) {
                throw each.at(SharedSubscriptions.NAME).wrong("\"" + name + "\" is already the name of another subscription");
            }
        }
        return new SubmittedText(text, places, found);
    }

    private static ObjectNode named(Section section, String name) throws InvalidSubscriptions {
        if (!(section.node() instanceof ObjectNode given)) {
            throw section.wrong("expected a subscription: a mapping such as to: {slack: …}");
        }
        Section called = section.at(SharedSubscriptions.NAME);
        if (called.isThere() && !called.text().equals(name)) {
            throw called.wrong("\"" + called.text() + "\" does not match the name \"" + name + "\" in the URL");
        }
        if (!name.matches(NAME)) {
            throw called.wrong("\"" + name + "\" is not a valid name for an API-managed subscription: use letters, digits, ., _ and -");
        }
        ObjectNode subscription = given.objectNode();
        subscription.put(SharedSubscriptions.NAME, name);
        for (Map.Entry<String, JsonNode> each : given.properties()) {
            subscription.set(each.getKey(), each.getValue());
        }
        return subscription;
    }

    /// Translates the location of a validation error to the line and field in the submitted text.
    public InvalidSubscriptions explained(InvalidSubscriptions wrong) {
        for (Map.Entry<String, String> each : places.entrySet()) {
            String known = SharedSubscriptions.placeOf(each.getKey());
            if ((wrong.field() + ".").startsWith(known + ".")) {
                String inside = wrong.field().substring(known.length());
                String field = each.getValue().isEmpty() ? inside.replaceFirst("^\\.", "") : each.getValue() + inside;
                return new InvalidSubscriptions("", YamlText.lineOf(text, field), field, wrong.what());
            }
        }
        return wrong;
    }
}
