package io.pgbaton.notifier.webhook;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.json.CloudEvents;
import io.pgbaton.notifier.post.HttpAddress;
import io.pgbaton.notifier.post.Post;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// The formats in which a webhook can carry an event.
public enum Payload {
    /// CloudEvents 1.0 structured mode: the envelope and the event in one JSON object.
    STRUCTURED,
    /// CloudEvents binary mode: the envelope in `ce-*` headers and the event in the body.
    BINARY,
    /// A list of CloudEvents.
    BATCH,
    /// The payload that Standard Webhooks recommends: `type`, `timestamp` and `data`.
    STANDARD;

    private static final int MOST_RECENT = 500;
    private static final Map<String, Written> RECENT = Collections.synchronizedMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Written> eldest) {
            return size() > MOST_RECENT;
        }
    });

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    Post post(HttpAddress to, ClusterEvent event) {
        return switch (this) {
            case STRUCTURED -> Post.of(to, "application/cloudevents+json; charset=utf-8", structured(event));
            case BATCH -> batch(to, List.of(event));
            case BINARY -> Post.json(to, event).with(headers(event));
            case STANDARD -> Post.json(to, standard(event));
        };
    }

    static Post batch(HttpAddress to, List<ClusterEvent> events) {
        return Post.of(
                to,
                "application/cloudevents-batch+json; charset=utf-8",
                events.stream().map(Payload::structured).collect(Collectors.joining(",", "[", "]")));
    }

    /// Caches the JSON, because many receivers get the same event at about the same time.
    @SuppressWarnings("ReferenceEquality")
    private static String structured(ClusterEvent event) {
        Written known = RECENT.get(event.id());
        if (known != null && known.event.equals(event)) {
            return known.text;
        }
        String text = new String(CloudEvents.structured(event), StandardCharsets.UTF_8);
        RECENT.put(event.id(), new Written(event, text));
        return text;
    }

    private record Written(ClusterEvent event, String text) {}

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
