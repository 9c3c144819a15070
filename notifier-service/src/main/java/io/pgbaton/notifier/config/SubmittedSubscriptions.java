package io.pgbaton.notifier.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.YamlText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Subscriptions submitted as YAML or JSON, with the path of each one in the submitted text.
public record SubmittedSubscriptions(String text, Map<String, String> paths, List<ObjectNode> subscriptions) {

    /// Names appear unescaped in URLs.
    private static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,99}";

    private static final String ALL = "subscriptions";
    private static final Path NO_FILE = Path.of("");

    /// Parses a single subscription and assigns it `name`.
    public static SubmittedSubscriptions one(String text, String name) throws InvalidSubscriptionsException {
        ConfigNode root = new ConfigNode(NO_FILE, "", YamlText.tree("", text));
        return new SubmittedSubscriptions(text, Map.of(name, ""), List.of(named(root, name)));
    }

    /// Parses a list of subscriptions, either at the top level or under `subscriptions` as in the file.
    public static SubmittedSubscriptions all(String text) throws InvalidSubscriptionsException {
        ConfigNode root = new ConfigNode(NO_FILE, "", YamlText.tree("", text));
        if (!root.node().isArray()) {
            root.allowOnly(Set.of(ALL));
        }
        List<ObjectNode> found = new ArrayList<>();
        Map<String, String> paths = new LinkedHashMap<>();
        for (ConfigNode each :
                root.node().isArray() ? root.elements() : root.at(ALL).elements()) {
            String name = each.at(ManagedSubscriptions.NAME).text();
            found.add(named(each, name));
            if (paths.putIfAbsent(name, each.path()) != null) {
                throw each.at(ManagedSubscriptions.NAME)
                        .invalid("\"" + name + "\" is already the name of another subscription");
            }
        }
        return new SubmittedSubscriptions(text, paths, found);
    }

    private static ObjectNode named(ConfigNode section, String name) throws InvalidSubscriptionsException {
        if (!(section.node() instanceof ObjectNode given)) {
            throw section.invalid("expected a subscription: a mapping such as to: {slack: …}");
        }
        ConfigNode nameField = section.at(ManagedSubscriptions.NAME);
        if (nameField.isPresent() && !nameField.text().equals(name)) {
            throw nameField.invalid("\"" + nameField.text() + "\" does not match the name \"" + name + "\" in the URL");
        }
        if (!name.matches(NAME)) {
            throw nameField.invalid("\"" + name
                    + "\" is not a valid name for an API-managed subscription: use letters, digits, ., _ and -");
        }
        ObjectNode subscription = given.objectNode();
        subscription.put(ManagedSubscriptions.NAME, name);
        for (Map.Entry<String, JsonNode> each : given.properties()) {
            subscription.set(each.getKey(), each.getValue());
        }
        return subscription;
    }

    /// Translates the location of a validation error to the line and field in the submitted text.
    public InvalidSubscriptionsException withSourceLocation(InvalidSubscriptionsException error) {
        for (Map.Entry<String, String> each : paths.entrySet()) {
            String known = ManagedSubscriptions.pathOf(each.getKey());
            if ((error.field() + ".").startsWith(known + ".")) {
                String inside = error.field().substring(known.length());
                String field = each.getValue().isEmpty() ? inside.replaceFirst("^\\.", "") : each.getValue() + inside;
                return new InvalidSubscriptionsException("", YamlText.lineOf(text, field), field, error.problem());
            }
        }
        return error;
    }
}
