package io.pgbaton.notifier.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.endpoint.Endpoint;
import io.pgbaton.notifier.endpoint.HttpEndpoint;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.route.Subscription;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Renders the messages that receivers would get for an event, without sending them and with secrets masked.
public record Previews(Subscriptions subscriptions, Instant now) {

    /// Keeps the response short enough to read.
    private static final int MOST = 20;

    public record Told(String target, Map<String, String> head, String body) {}

    /// Renders previews for the `to` receivers of the named subscriptions.
    public List<Told> of(Collection<String> names, EventKind kind) {
        return subscriptions.routing().subscriptions().stream()
                .filter(subscription -> names.contains(subscription.name()))
                .map(Subscription::to)
                .flatMap(List::stream)
                .distinct()
                .limit(MOST)
                .flatMap(target -> subscriptions.directory().of(target).stream())
                .map(endpoint -> told(endpoint, kind))
                .toList();
    }

    private Told told(Endpoint endpoint, EventKind kind) {
        Target target = endpoint.target();
        Endpoint.Preview preview = of(endpoint, kind);
        return new Told(target.toString(), preview.head(), preview.body());
    }

    Endpoint.Preview of(Endpoint endpoint, EventKind kind) {
        Notice notice = SampleEvent.of(kind, now);
        Endpoint.Preview preview = endpoint.preview(new HttpEndpoint.Telling(
                Delivery.of(notice, "preview", endpoint.target()),
                now,
                subscriptions.directory().link(notice.event().cluster())));
        Map<String, String> head = new LinkedHashMap<>();
        preview.head()
                .forEach((name, value) ->
                        head.put(name, subscriptions.confidential().masked(value)));
        return new Endpoint.Preview(head, subscriptions.confidential().masked(indented(preview.body())));
    }

    /// Pretty-prints only objects and arrays, because the parser reads text that starts with a digit as a number.
    private static String indented(String body) {
        if (!body.startsWith("{") && !body.startsWith("[")) {
            return body;
        }
        try {
            ObjectMapper json = JsonCodec.mapper();
            return json.writerWithDefaultPrettyPrinter().writeValueAsString(json.readTree(body));
        } catch (JsonProcessingException e) {
            return body;
        }
    }
}
