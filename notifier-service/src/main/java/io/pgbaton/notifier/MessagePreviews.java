package io.pgbaton.notifier;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.receiver.HttpReceiver;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import io.pgbaton.notifier.route.Subscription;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Renders the messages that receivers would get for an event, without sending them and with secrets masked.
public record MessagePreviews(Subscriptions subscriptions, Instant now) {

    public record ReceiverPreview(String target, Map<String, String> head, String body) {}

    /// Renders previews for the `to` receivers of the named subscriptions.
    public List<ReceiverPreview> of(Collection<String> names, EventKind kind) {
        return subscriptions.routing().subscriptions().stream()
                .filter(subscription -> names.contains(subscription.name()))
                .map(Subscription::to)
                .flatMap(List::stream)
                .distinct()
                .flatMap(target -> subscriptions.directory().of(target).stream())
                .map(endpoint -> preview(endpoint, kind))
                .toList();
    }

    private ReceiverPreview preview(NotificationReceiver endpoint, EventKind kind) {
        ReceiverId target = endpoint.target();
        NotificationReceiver.Preview preview = of(endpoint, kind);
        return new ReceiverPreview(target.toString(), preview.head(), preview.body());
    }

    NotificationReceiver.Preview of(NotificationReceiver endpoint, EventKind kind) {
        Notice notice = sample(kind);
        NotificationReceiver.Preview preview = endpoint.preview(new HttpReceiver.MessageContext(
                Delivery.of(notice, "a preview", endpoint.target()),
                now,
                subscriptions.directory().link(notice.event().cluster())));
        Map<String, String> head = new LinkedHashMap<>();
        preview.head()
                .forEach((name, value) -> head.put(name, subscriptions.masker().masked(value)));
        return new NotificationReceiver.Preview(head, subscriptions.masker().masked(indented(preview.body())));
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

    /// Returns an event from node 2 in term 5.
    private Notice sample(EventKind kind) {
        ClusterEvent event = new ClusterEvent(
                "preview",
                now,
                new ClusterId("orders"),
                new ClusterEvent.Subject(kind.wireName(), new NodeId(2), new Term(5), null),
                new ClusterEvent.Outcome(true, kind.severity(), kind.meaning(), Map.of("lsn", "0/5000060")));
        Notice notice = Notice.of(event);
        return notice.transition() == IncidentTransition.PASSES
                ? notice
                : notice.withTransition(notice.transition(), "inc_preview");
    }
}
