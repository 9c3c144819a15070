package io.pgbaton.notifier.topic;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.json.CloudEvents;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.endpoint.Endpoint;
import io.pgbaton.notifier.endpoint.HttpEndpoint;
import io.pgbaton.notifier.endpoint.Transport;
import java.nio.charset.StandardCharsets;

/// A receiver that copies events to a user's topic in the same Kafka cluster.
record KafkaTopic(String topic) implements Endpoint {

    @Override
    public Target target() {
        return new Target("topic", topic);
    }

    @Override
    public String fingerprint() {
        return topic;
    }

    @Override
    public Preview preview(HttpEndpoint.Telling telling) {
        ClusterEvent event = telling.delivery().event();
        return new Preview(CloudEvents.kafkaHeaders(event), new String(JsonCodec.write(event), StandardCharsets.UTF_8));
    }

    @Override
    public AttemptOutcome deliver(Delivery delivery, Transport transport) {
        return transport.ways().records().write(topic, delivery.event());
    }
}
