package io.pgbaton.notifier.webhook;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.endpoint.BatchEndpoint;
import io.pgbaton.notifier.endpoint.HttpEndpoint;
import io.pgbaton.notifier.endpoint.Transport;
import io.pgbaton.notifier.incident.StableId;
import io.pgbaton.notifier.post.HttpAddress;
import io.pgbaton.notifier.post.Post;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// A webhook receiver. Each request is signed with all of `keys`.
public record Webhook(String name, HttpAddress address, Payload payload, List<SigningKey> keys, int perSecond)
        implements HttpEndpoint, BatchEndpoint {

    public Webhook {
        keys = List.copyOf(keys);
    }

    @Override
    public Target target() {
        return payload == Payload.BATCH ? Target.batch(name) : Target.webhook(name);
    }

    @Override
    public Post post(Telling telling) {
        return post(telling.delivery(), telling.at());
    }

    @Override
    public Optional<CompletionStage<AttemptOutcome>> begin(Delivery delivery, Transport transport) {
        return transport
                .ways()
                .http()
                .begin(address, () -> post(delivery, transport.clock().instant()));
    }

    private Post post(Delivery delivery, Instant at) {
        return signed(payload.post(address, delivery.event()), delivery.id(), at);
    }

    /// Sends a batch under an ID derived from all of its deliveries. Receivers deduplicate by the individual event
    /// IDs.
    @Override
    public AttemptOutcome deliver(List<Delivery> all, Transport transport) throws InterruptedException {
        Post post = Payload.batch(address, all.stream().map(Delivery::event).toList());
        String id = all.size() == 1
                ? all.getFirst().id()
                : StableId.of("batch_", all.stream().map(Delivery::id).toArray(String[]::new));
        return transport.ways().http().send(signed(post, id, transport.clock().instant()));
    }

    private Post signed(Post post, String id, Instant at) {
        long timestamp = at.getEpochSecond();
        return post.with(Map.of(
                "webhook-id", id,
                "webhook-timestamp", Long.toString(timestamp),
                "webhook-signature", SigningKey.signature(keys, id, timestamp, post.body())));
    }
}
