package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.httpclient.HttpAddress;
import io.pgbaton.notifier.httpclient.PostRequest;
import io.pgbaton.notifier.httpclient.ReceiverResponse;
import io.pgbaton.notifier.incident.StableId;
import io.pgbaton.notifier.receiver.BatchReceiver;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import io.pgbaton.notifier.receiver.HttpReceiver;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// A webhook receiver. Each request is signed with all of `keys`.
public record Webhook(String name, HttpAddress address, WebhookFormat payload, List<SigningKey> keys, int perSecond)
        implements HttpReceiver, BatchReceiver {

    public Webhook {
        keys = List.copyOf(keys);
    }

    @Override
    public ReceiverId target() {
        return payload == WebhookFormat.BATCH ? ReceiverId.batch(name) : ReceiverId.webhook(name);
    }

    @Override
    public PostRequest post(MessageContext context) {
        return post(context.delivery(), context.at());
    }

    @Override
    public Optional<CompletionStage<AttemptOutcome>> deliverAsync(Delivery delivery, DeliveryTransport transport) {
        return transport
                .clients()
                .http()
                .sendAsync(address, () -> post(delivery, transport.clock().instant()));
    }

    private PostRequest post(Delivery delivery, Instant at) {
        return signed(payload.post(address, delivery.event()), delivery.id(), at);
    }

    /// Sends a batch under an ID derived from all of its deliveries. Receivers deduplicate by the individual event
    /// IDs.
    @Override
    public AttemptOutcome deliver(List<Delivery> all, DeliveryTransport transport) throws InterruptedException {
        PostRequest post =
                WebhookFormat.batch(address, all.stream().map(Delivery::event).toList());
        String id = all.size() == 1
                ? all.getFirst().id()
                : StableId.of("batch_", all.stream().map(Delivery::id).toArray(String[]::new));
        return transport
                .clients()
                .http()
                .send(signed(post, id, transport.clock().instant()));
    }

    private PostRequest signed(PostRequest post, String id, Instant at) {
        long timestamp = at.getEpochSecond();
        return post.expecting(ReceiverResponse.Convention.STANDARD_WEBHOOKS)
                .with(Map.of(
                        "webhook-id", id,
                        "webhook-timestamp", Long.toString(timestamp),
                        "webhook-signature", SigningKey.signature(keys, id, timestamp, post.body())));
    }
}
