package io.pgbaton.notifier.kafka;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.dispatch.DeadLetterQueue;
import io.pgbaton.notifier.route.Routing;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes failed deliveries to `pgbaton.dead-letters` and reports them as events in `pgbaton.events`.
public final class DeadLetterTopic implements DeadLetterQueue {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterTopic.class);

    private final Clock clock;
    private final KafkaRecordWriter writer;

    public DeadLetterTopic(Clock clock, KafkaRecordWriter writer) {
        this.clock = clock;
        this.writer = writer;
    }

    @Override
    public boolean store(QueuedDelivery queued, String reason) {
        byte[] value = JsonCodec.write(DeadLetter.of(queued, reason, clock.instant()));
        byte[] key = queued.delivery().event().cluster().name().getBytes(StandardCharsets.UTF_8);
        return send(new ProducerRecord<>(Topic.DEAD_LETTERS.topicName(), key, value));
    }

    /// The event ID is derived from the delivery ID, so duplicates can be detected.
    @Override
    public boolean publishFailureEvent(QueuedDelivery queued, String reason) {
        String target = queued.delivery().target().toString();
        ClusterEvent original = queued.delivery().event();
        EventKind kind = EventKind.DELIVERY_EXHAUSTED;
        ClusterEvent event = new ClusterEvent(
                        "exhausted-" + queued.id(),
                        clock.instant(),
                        original.cluster(),
                        new ClusterEvent.Subject(
                                kind.wireName(),
                                original.subject().node(),
                                original.subject().term(),
                                original.subject().request()),
                        new ClusterEvent.Outcome(
                                true,
                                kind.severity(),
                                original.subject().kind() + " was not delivered to " + target + ": " + reason,
                                Map.of(
                                        Routing.FAILED_TARGET,
                                        target,
                                        "event",
                                        original.id(),
                                        "event_kind",
                                        original.subject().kind(),
                                        "delivery",
                                        queued.id())))
                .labelled(original.labels());
        return send(KafkaRecordWriter.record(Topic.EVENTS.topicName(), event));
    }

    private boolean send(ProducerRecord<byte[], byte[]> record) {
        Optional<String> problem = writer.trySend(record);
        problem.ifPresent(reason -> LOG.warn("Failed to write a record to {}: {}", record.topic(), reason));
        return problem.isEmpty();
    }
}
