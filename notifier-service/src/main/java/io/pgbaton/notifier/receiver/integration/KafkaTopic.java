package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.json.CloudEvents;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import io.pgbaton.notifier.receiver.HttpReceiver;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.nio.charset.StandardCharsets;

/// A receiver that copies events to a user's topic in the same Kafka cluster.
record KafkaTopic(String topic) implements NotificationReceiver {

    @Override
    public ReceiverId target() {
        return new ReceiverId("topic", topic);
    }

    @Override
    public String fingerprint() {
        return topic;
    }

    @Override
    public Preview preview(HttpReceiver.MessageContext context) {
        ClusterEvent event = context.delivery().event();
        return new Preview(CloudEvents.kafkaHeaders(event), new String(JsonCodec.write(event), StandardCharsets.UTF_8));
    }

    @Override
    public AttemptOutcome deliver(Delivery delivery, DeliveryTransport transport) {
        return transport.clients().records().write(topic, delivery.event());
    }
}
