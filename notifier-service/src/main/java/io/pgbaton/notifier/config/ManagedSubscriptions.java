package io.pgbaton.notifier.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The API-managed subscriptions, which all notifiers of a fleet share. Every change creates a new `edition` of the
/// whole set. Each subscription has the same structure as in the file.
public record ManagedSubscriptions(long edition, List<ObjectNode> subscriptions) {

    public static final ManagedSubscriptions NONE = new ManagedSubscriptions(0, List.of());

    static final String NAME = "name";

    private static final ObjectMapper JSON = JsonCodec.mapper();

    /// Prefix of the field paths in error messages.
    private static final String PATH_PREFIX = "shared.";

    public ManagedSubscriptions {
        subscriptions = List.copyOf(subscriptions);
    }

    public static String nameOf(ObjectNode subscription) {
        return subscription.path(NAME).asText();
    }

    static String pathOf(String name) {
        return PATH_PREFIX + name;
    }

    /// Returns the name of the subscription that contains the given field path.
    Optional<String> nameIn(String field) {
        return subscriptions.stream()
                .map(ManagedSubscriptions::nameOf)
                .filter(name -> (field + ".").startsWith(pathOf(name) + "."))
                .max(Comparator.comparingInt(String::length));
    }

    public boolean has(String name) {
        return subscriptions.stream().anyMatch(each -> nameOf(each).equals(name));
    }

    /// Returns the next edition, with all subscriptions replaced.
    public ManagedSubscriptions replaced(List<ObjectNode> all) {
        return new ManagedSubscriptions(edition + 1, all);
    }

    /// Returns the next edition, with this subscription added or replacing the one of the same name.
    public ManagedSubscriptions with(ObjectNode subscription) {
        List<ObjectNode> all = new ArrayList<>(subscriptions);
        String name = nameOf(subscription);
        if (has(name)) {
            all.replaceAll(each -> nameOf(each).equals(name) ? subscription : each);
        } else {
            all.add(subscription);
        }
        return replaced(all);
    }

    /// Returns the next edition, without the named subscription.
    public ManagedSubscriptions without(String name) {
        return replaced(allExcept(name));
    }

    /// Returns the same edition without the named subscription, which cannot be used.
    ManagedSubscriptions excluding(String name) {
        return new ManagedSubscriptions(edition, allExcept(name));
    }

    private List<ObjectNode> allExcept(String name) {
        return subscriptions.stream().filter(each -> !nameOf(each).equals(name)).toList();
    }

    /// Serializes the subscriptions for the table and the local copy, preserving line breaks in templates.
    String toJson() {
        try {
            return JSON.writeValueAsString(this);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("Failed to serialize the subscriptions", e);
        }
    }

    /// Returns empty if the JSON is invalid.
    static Optional<ManagedSubscriptions> fromJson(String json) {
        try {
            return Optional.ofNullable(JSON.readValue(json, ManagedSubscriptions.class));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }
}
