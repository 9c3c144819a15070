package io.pgbaton.notifier.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.BusAddress;
import io.pgbaton.kafka.BusProblem;
import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.Producers;
import io.pgbaton.messaging.TopicInspector;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the Kafka clients other than the events channel. `lookBack` is the maximum age of events that are
/// notified on the very first start.
public record KafkaConnection(BusAddress bus, Duration lookBack, Clock clock) {

    private static final Logger LOG = LoggerFactory.getLogger(KafkaConnection.class);
    private static final String CLIENT = "pgbaton-notifier";
    private static final String TOPIC = "topic " + Topic.EVENTS.topicName();
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration SAY = Duration.ofSeconds(10);

    Supplier<Instant> firstLook() {
        return () -> clock.instant().minus(lookBack);
    }

    TopicInspector topicInspector() {
        return new TopicInspector(bus, CLIENT + "-topics");
    }

    KafkaProducer<byte[], byte[]> producer() {
        Map<String, Object> settings = ClientSettings.producer(bus, CLIENT);
        settings.put("buffer.memory", 4L << 20);
        return Producers.create(settings);
    }

    /// Waits until Kafka is available and the events topic exists. Returns false if the wait is canceled.
    boolean awaitTopic(BooleanSupplier goOn) {
        long said = System.nanoTime() - SAY.toNanos();
        while (goOn.getAsBoolean()) {
            String missing = missing();
            if (missing.isEmpty()) {
                return true;
            }
            if (System.nanoTime() - said >= SAY.toNanos()) {
                LOG.warn("Waiting for {} at {}", missing, bus.bootstrapServers());
                said = System.nanoTime();
            }
            pause();
        }
        return false;
    }

    /// Returns what is missing, or an empty string. An unresolvable host name is treated as an outage.
    private String missing() {
        try (KafkaConsumer<byte[], byte[]> asking = new KafkaConsumer<>(ClientSettings.consumer(bus, CLIENT))) {
            boolean there =
                    !asking.partitionsFor(Topic.EVENTS.topicName(), LOOK).isEmpty();
            return there ? "" : TOPIC;
        } catch (UnknownTopicOrPartitionException e) {
            // Kafka is up, but the failover service has not created the topics yet.
            return TOPIC;
        } catch (TimeoutException e) {
            return "Kafka";
        } catch (KafkaException e) {
            return "Kafka (" + BusProblem.of(e) + ")";
        }
    }

    private static void pause() {
        try {
            Thread.sleep(LOOK);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
