package io.pgbaton.contracts.json;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.text.Traceparent;
import java.util.LinkedHashMap;
import java.util.Map;

/// Builds the CloudEvents 1.0 envelope of an event: headers with the prefix `ce_` for Kafka's binary mode, or a
/// single JSON object for the structured mode of webhooks.
public final class CloudEvents {

    private CloudEvents() {}

    /// Returns the Kafka headers. The record's value is the event as JSON.
    public static Map<String, String> kafkaHeaders(ClusterEvent event) {
        Map<String, String> headers = new LinkedHashMap<>();
        attributes(event).forEach((name, value) -> headers.put("ce_" + name, value));
        headers.put("content-type", "application/json");
        return headers;
    }

    /// Returns the event in the `application/cloudevents+json` format.
    public static byte[] structured(ClusterEvent event) {
        Map<String, Object> envelope = new LinkedHashMap<>(attributes(event));
        envelope.put("datacontenttype", "application/json");
        envelope.put("data", event);
        return JsonCodec.write(envelope);
    }

    private static Map<String, String> attributes(ClusterEvent event) {
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("specversion", "1.0");
        attributes.put("id", event.id());
        attributes.put("type", typeOf(event));
        attributes.put("source", sourceOf(event));
        attributes.put("subject", event.cluster().name());
        attributes.put("time", event.at().toString());
        attributes.put("partitionkey", event.cluster().name());
        attributes.put("severitytext", event.outcome().severity().name());
        Traceparent.parse(event.outcome().data().get(Traceparent.NAME))
                .ifPresent(trace -> attributes.put(Traceparent.NAME, trace.toString()));
        return attributes;
    }

    private static String typeOf(ClusterEvent event) {
        return event.knownKind()
                .map(EventKind::cloudEventType)
                .orElse("io.pgbaton.cluster." + event.subject().kind() + ".v1");
    }

    private static String sourceOf(ClusterEvent event) {
        String cluster = "/pgbaton/clusters/" + event.cluster().name();
        return event.subject().node() == null
                ? cluster
                : cluster + "/nodes/" + event.subject().node();
    }
}
