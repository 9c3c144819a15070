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
    private final BusWriter writer;

    public DeadLetterTopic(Clock clock, BusWriter writer) {
        this.clock = clock;
        this.writer = writer;
    }

    @Override
    public boolean bury(QueuedDelivery queued, String why) {
        byte[] value = JsonCodec.write(DeadLetter.of(queued, why, clock.instant()));
        byte[] key = queued.delivery().event().cluster().name().getBytes(StandardCharsets.UTF_8);
        return send(new ProducerRecord<>(Topic.DEAD_LETTERS.topicName(), key, value));
    }

    /// The event ID is derived from the delivery ID, so duplicates can be detected.
    @Override
    public void announce(QueuedDelivery queued, String why) {
        String target = queued.delivery().target().toString();
        ClusterEvent about = queued.delivery().event();
        EventKind kind = EventKind.DELIVERY_EXHAUSTED;
        ClusterEvent event = new ClusterEvent(
                        "exhausted-" + queued.id(),
                        clock.instant(),
                        about.cluster(),
                        new ClusterEvent.Subject(
                                kind.wireName(),
                                about.subject().node(),
                                about.subject().term(),
                                about.subject().request()),
                        new ClusterEvent.Outcome(
                                true,
                                kind.severity(),
                                about.subject().kind() + " was not delivered to " + target + ": " + why,
                                Map.of(
                                        Routing.FAILED_TARGET,
                                        target,
                                        "event",
                                        about.id(),
                                        "event_kind",
                                        about.subject().kind(),
                                        "delivery",
                                        queued.id())))
                .labelled(about.labels());
        send(BusWriter.record(Topic.EVENTS.topicName(), event));
    }

    private boolean send(ProducerRecord<byte[], byte[]> record) {
        Optional<String> problem = writer.problem(record);
        problem.ifPresent(why -> LOG.warn("Failed to write a record to {}: {}", record.topic(), why));
        return problem.isEmpty();
    }
}
