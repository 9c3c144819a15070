package io.pgbaton.contracts;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.pgbaton.contracts.json.CloudEvents;
import io.pgbaton.contracts.json.JsonCodec;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Generates the event stream's documentation in `docs/stream`: an AsyncAPI document and a JSON Schema for each
/// event kind.
final class StreamDocs {

    static final Path DIRECTORY = Path.of("../..", "docs", "stream");

    private static final String DIALECT = "http://json-schema.org/draft-07/schema#";
    private static final String SCHEMA = "$schema";
    private static final String DESCRIPTION = "description";
    private static final String TITLE = "title";
    private static final String REFERENCE = "$ref";
    private static final String KAFKA_BINDING = "0.5.0";

    private StreamDocs() {}

    /// Returns the content of each file by its relative path.
    static SortedMap<String, String> files() {
        SortedMap<String, String> files = new TreeMap<>();
        files.put("asyncapi.json", pretty(document()));
        Map<String, Object> event = new LinkedHashMap<>();
        event.put(SCHEMA, DIALECT);
        event.put(TITLE, "The fields common to all events");
        EventSchema.generated().properties().forEach(each -> event.putIfAbsent(each.getKey(), each.getValue()));
        files.put("events/event.json", pretty(event));
        for (EventKind kind : EventKind.values()) {
            files.put(schemaOf(kind), pretty(schema(kind)));
        }
        return files;
    }

    static String schemaOf(EventKind kind) {
        return "events/" + kind.wireName() + ".json";
    }

    private static Map<String, Object> schema(EventKind kind) {
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put(SCHEMA, DIALECT);
        schema.put(TITLE, kind.wireName());
        schema.put(DESCRIPTION, kind.meaning());
        Map<String, Object> subject =
                ordered("properties", Map.of("kind", Map.of("const", kind.wireName())), "required", List.of("kind"));
        Map<String, Object> facts = new LinkedHashMap<>();
        EventFact.of(kind)
                .forEach(fact -> facts.put(fact.wireName(), ordered("type", "string", DESCRIPTION, fact.meaning())));
        Map<String, Object> outcome = Map.of("properties", Map.of("data", Map.of("properties", facts)));
        schema.put(
                "allOf",
                List.of(
                        Map.of(REFERENCE, "event.json"),
                        Map.of("properties", ordered("subject", subject, "outcome", outcome))));
        return schema;
    }

    private static Map<String, Object> document() {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("asyncapi", "3.0.0");
        document.put(
                "info",
                ordered(
                        TITLE,
                        "pgbaton cluster events",
                        "version",
                        "1",
                        DESCRIPTION,
                        "All pgbaton events, as CloudEvents 1.0 in Kafka's binary mode. Within"
                                + " version 1, fields and event kinds may be added but are never changed or removed.",
                        "license",
                        Map.of("name", "Apache License 2.0")));
        document.put("defaultContentType", "application/json");
        document.put(
                "servers",
                Map.of(
                        "bus",
                        ordered(
                                "host",
                                "kafka-1:9093",
                                "protocol",
                                "kafka-secure",
                                DESCRIPTION,
                                "The fleet's Kafka cluster. Consumers authenticate with a client certificate.")));
        document.put("channels", Map.of("events", channel()));
        document.put(
                "operations",
                Map.of(
                        "tell",
                        ordered(
                                "action", "send",
                                "channel", Map.of(REFERENCE, "#/channels/events"),
                                "summary", "Publishes one event for each occurrence")));
        document.put("components", ordered("messages", messages(), "schemas", Map.of("headers", headers())));
        return document;
    }

    private static Map<String, Object> channel() {
        Map<String, Object> messages = new LinkedHashMap<>();
        for (EventKind kind : EventKind.values()) {
            messages.put(kind.wireName(), Map.of(REFERENCE, "#/components/messages/" + kind.wireName()));
        }
        Map<String, String> settings = Topic.EVENTS.settings();
        return ordered(
                "address",
                Topic.EVENTS.topicName(),
                DESCRIPTION,
                "Events are ordered per cluster. Some records are written in transactions, so consume with"
                        + " isolation.level=read_committed.",
                "messages",
                messages,
                "bindings",
                Map.of(
                        "kafka",
                        ordered(
                                "topic",
                                Topic.EVENTS.topicName(),
                                "partitions",
                                Topic.DEFAULT_PARTITIONS,
                                "topicConfiguration",
                                ordered(
                                        "cleanup.policy", List.of(settings.get("cleanup.policy")),
                                        "retention.ms", Long.valueOf(settings.get("retention.ms"))),
                                "bindingVersion",
                                KAFKA_BINDING)));
    }

    private static Map<String, Object> messages() {
        Map<String, Object> messages = new LinkedHashMap<>();
        for (EventKind kind : EventKind.values()) {
            messages.put(
                    kind.wireName(),
                    ordered(
                            "name", kind.cloudEventType(),
                            "summary", kind.meaning(),
                            "tags", List.of(Map.of("name", kind.severity().name())),
                            "headers", Map.of(REFERENCE, "#/components/schemas/headers"),
                            "payload", Map.of(REFERENCE, "./" + schemaOf(kind)),
                            "bindings",
                                    Map.of(
                                            "kafka",
                                            ordered(
                                                    "key",
                                                    ordered("type", "string", DESCRIPTION, "the cluster's name"),
                                                    "bindingVersion",
                                                    KAFKA_BINDING))));
        }
        return messages;
    }

    /// Derives the header schema from a sample event.
    private static Map<String, Object> headers() {
        ClusterEvent event = Samples.events().findFirst().orElseThrow();
        Map<String, Object> properties = new TreeMap<>();
        CloudEvents.kafkaHeaders(event)
                .forEach((name, value) -> properties.put(name, ordered("type", "string", "examples", List.of(value))));
        return ordered("type", "object", "properties", properties, "required", List.copyOf(properties.keySet()));
    }

    private static Map<String, Object> ordered(Object... namesAndValues) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return map;
    }

    private static String pretty(Object json) {
        try {
            return JsonCodec.mapper().writerWithDefaultPrettyPrinter().writeValueAsString(json) + "\n";
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
