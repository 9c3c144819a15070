package io.pgbaton.notifier.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.ReceiverReader;
import io.pgbaton.notifier.config.section.SecretReader;
import io.pgbaton.notifier.receiver.email.SmtpReader;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Generates a JSON Schema of the subscriptions file for editors, from the same key definitions that validate it.
public final class SubscriptionsSchema {

    private static final String ADDITIONAL = "additionalProperties";

    private SubscriptionsSchema() {}

    public static String text() {
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("$schema", "https://json-schema.org/draft/2020-12/schema");
        schema.put("title", "pgbaton notifier subscriptions");
        schema.putAll(object(
                SubscriptionsFile.KEYS,
                Map.of(
                        "clusters",
                        object(form(KeyDefinition.ValueType.MAP)),
                        "smtp",
                        object(
                                SmtpReader.KEYS,
                                Map.of(
                                        "oauth2",
                                        object(
                                                SmtpReader.OAUTH_KEYS,
                                                Map.of(),
                                                "token-url",
                                                "client-id",
                                                "client-secret")),
                                "host",
                                "from"),
                        "heartbeat",
                        object(HeartbeatConfig.KEYS, Map.of(), "url"),
                        "subscriptions",
                        list(subscription()))));
        schema.put("patternProperties", Map.of("^x-", Map.of()));
        try {
            return JsonCodec.mapper().writerWithDefaultPrettyPrinter().writeValueAsString(schema) + "\n";
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("Failed to write the subscriptions schema", e);
        }
    }

    private static Map<String, Object> subscription() {
        Map<String, Object> to = list(Map.of("anyOf", targets()));
        return object(
                SubscriptionReader.KEYS,
                Map.of(
                        "match", object(MatchReader.KEYS, Map.of()),
                        "to", to,
                        "when", object(HoursReader.KEYS, Map.of()),
                        "escalate", object(SubscriptionReader.ESCALATE, Map.of("to", to), "after", "to"),
                        "fallback", object(SubscriptionReader.FALLBACK, Map.of("to", to), "to")),
                "name",
                "to");
    }

    private static List<Map<String, Object>> targets() {
        return ReceiverTypes.readers(new SecretReader(_ -> null)).stream()
                .map(ReceiverReader::keys)
                .map(keys -> object(keys, Map.of(), keys.getFirst().name()))
                .toList();
    }

    private static Map<String, Object> object(
            List<KeyDefinition> keys, Map<String, Map<String, Object>> nested, String... required) {
        Map<String, Object> properties = new LinkedHashMap<>();
        for (KeyDefinition key : keys) {
            Map<String, Object> property = new LinkedHashMap<>();
            property.put("description", key.description());
            property.putAll(nested.getOrDefault(key.name(), form(key.form())));
            properties.put(key.name(), property);
        }
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("type", "object");
        object.put("properties", properties);
        object.put(ADDITIONAL, false);
        if (required.length > 0) {
            object.put("required", List.of(required));
        }
        return object;
    }

    /// Accepts a single element in place of a list.
    private static Map<String, Object> list(Map<String, Object> element) {
        Map<String, Object> list = new LinkedHashMap<>();
        list.put("type", "array");
        list.put("items", element);
        return Map.of("anyOf", List.of(element, list));
    }

    private static Map<String, Object> form(KeyDefinition.ValueType form) {
        Map<String, Object> text = Map.of("type", "string");
        return switch (form) {
            case TEXT -> text;
            case TEXTS -> list(text);
            case NUMBER -> Map.of("type", "integer");
            case YES_NO -> Map.of("type", "boolean");
            case MAP -> object(text);
            case TREE -> Map.of();
        };
    }

    private static Map<String, Object> object(Map<String, Object> values) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("type", "object");
        object.put(ADDITIONAL, values);
        return object;
    }
}
