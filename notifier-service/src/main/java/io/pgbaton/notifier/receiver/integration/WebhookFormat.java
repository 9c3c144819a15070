package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.json.CloudEvents;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.httpclient.PostRequest;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// The formats in which a webhook can carry an event.
public enum WebhookFormat {
    /// CloudEvents 1.0 structured mode: the envelope and the event in one JSON object.
    STRUCTURED,
    /// CloudEvents binary mode: the envelope in `ce-*` headers and the event in the body.
    BINARY,
    /// A list of CloudEvents.
    BATCH,
    /// The payload that Standard Webhooks recommends: `type`, `timestamp` and `data`.
    STANDARD;

    private static final int CACHE_SIZE = 500;
    private static final Map<String, Serialized> CACHE = Collections.synchronizedMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Serialized> eldest) {
            return size() > CACHE_SIZE;
        }
    });

    public String configValue() {
        return name().toLowerCase(Locale.ROOT);
    }

    PostRequest post(HttpAddress to, ClusterEvent event) {
        return switch (this) {
            case STRUCTURED -> PostRequest.of(to, "application/cloudevents+json; charset=utf-8", structured(event));
            case BATCH -> batch(to, List.of(event));
            case BINARY -> PostRequest.json(to, event).with(headers(event));
            case STANDARD -> PostRequest.json(to, standard(event));
        };
    }

    static PostRequest batch(HttpAddress to, List<ClusterEvent> events) {
        return PostRequest.of(
                to,
                "application/cloudevents-batch+json; charset=utf-8",
                events.stream().map(WebhookFormat::structured).collect(Collectors.joining(",", "[", "]")));
    }

    /// Caches the JSON, because many receivers get the same event at about the same time.
    @SuppressWarnings("ReferenceEquality")
    private static String structured(ClusterEvent event) {
        Serialized cached = CACHE.get(event.id());
        if (cached != null && cached.event.equals(event)) {
            return cached.text;
        }
        String text = new String(CloudEvents.structured(event), StandardCharsets.UTF_8);
        CACHE.put(event.id(), new Serialized(event, text));
        return text;
    }

    private record Serialized(ClusterEvent event, String text) {}

    private static Map<String, String> headers(ClusterEvent event) {
        Map<String, String> headers = new LinkedHashMap<>();
        CloudEvents.kafkaHeaders(event).forEach((name, value) -> {
            if (name.startsWith("ce_")) {
                headers.put("ce-" + name.substring("ce_".length()), encoded(value));
            }
        });
        return headers;
    }

    /// Percent-encodes spaces, quotes, percent signs and anything outside printable ASCII, as the HTTP binding
    /// requires.
    private static String encoded(String value) {
        StringBuilder text = new StringBuilder();
        for (byte each : value.getBytes(StandardCharsets.UTF_8)) {
            if (each > ' ' && each < 0x7F && each != '"' && each != '%') {
                text.append((char) each);
            } else {
                text.append(String.format(Locale.ROOT, "%%%02X", each));
            }
        }
        return text.toString();
    }

    private static Map<String, Object> standard(ClusterEvent event) {
        Map<String, Object> payload = new LinkedHashMap<>();
        payload.put(
                "type",
                event.knownKind()
                        .map(EventKind::cloudEventType)
                        .orElse("io.pgbaton.cluster." + event.subject().kind() + ".v1"));
        payload.put("timestamp", event.at().toString());
        payload.put("data", event);
        return payload;
    }
}
