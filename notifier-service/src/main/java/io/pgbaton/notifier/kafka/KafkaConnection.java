package io.pgbaton.notifier.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.kafka.Producers;
import io.pgbaton.kafka.TopicInspector;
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
public record KafkaConnection(KafkaEndpoint bus, Duration lookBack, Clock clock) {

    private static final Logger LOG = LoggerFactory.getLogger(KafkaConnection.class);
    private static final String CLIENT = "pgbaton-notifier";
    private static final String TOPIC = "topic " + Topic.EVENTS.topicName();
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

    Supplier<Instant> earliestEventTime() {
        return () -> clock.instant().minus(lookBack);
    }

    TopicInspector topicInspector() {
        return new TopicInspector(bus, CLIENT + "-topics");
    }

    KafkaProducer<byte[], byte[]> producer() {
        Map<String, Object> settings = ClientSettings.producer(bus, CLIENT);
        settings.put("buffer.memory", 4L << 20);
        // Writes are rare, so most of them first have to connect and fetch the topic's metadata.
        settings.put("max.block.ms", 5_000);
        return Producers.create(settings);
    }

    /// Waits until Kafka is available and the events topic exists. Returns false if the wait is canceled.
    boolean awaitTopic(BooleanSupplier keepWaiting) {
        long lastLogged = System.nanoTime() - LOG_INTERVAL.toNanos();
        while (keepWaiting.getAsBoolean()) {
            String missing = missing();
            if (missing.isEmpty()) {
                return true;
            }
            if (System.nanoTime() - lastLogged >= LOG_INTERVAL.toNanos()) {
                LOG.warn("Waiting for {} at {}", missing, bus.bootstrapServers());
                lastLogged = System.nanoTime();
            }
            pause();
        }
        return false;
    }

    /// Returns what is missing, or an empty string. An unresolvable host name is treated as an outage.
    private String missing() {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(ClientSettings.consumer(bus, CLIENT))) {
            boolean exists = !consumer.partitionsFor(Topic.EVENTS.topicName(), POLL_INTERVAL)
                    .isEmpty();
            return exists ? "" : TOPIC;
        } catch (UnknownTopicOrPartitionException e) {
            // Kafka is up, but the failover service has not created the topics yet.
            return TOPIC;
        } catch (TimeoutException e) {
            return "Kafka";
        } catch (KafkaException e) {
            return "Kafka (" + KafkaErrors.describe(e) + ")";
        }
    }

    private static void pause() {
        try {
            Thread.sleep(POLL_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
