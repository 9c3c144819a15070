package io.pgbaton.service;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.CloudEvents;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.kafka.Producers;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes events to Kafka without queuing them; the calling service retains each event until Kafka acknowledges it.
/// Audit events use [AuditTrail] instead.
@ApplicationScoped
public class EventWriter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EventWriter.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final KafkaEndpoint kafka;
    private @Nullable KafkaProducer<byte[], byte[]> producer;

    @Inject
    EventWriter(
            ServiceCredentials credentials,
            @ConfigProperty(name = "pgbaton.bus", defaultValue = ServiceCredentials.DEFAULT_BOOTSTRAP_SERVERS)
                    String servers) {
        this(credentials.kafkaEndpoint(servers));
    }

    public EventWriter(KafkaEndpoint kafka) {
        this.kafka = kafka;
    }

    /// Blocks for at most a few seconds and returns the IDs of the events that Kafka acknowledged. The other events
    /// may also have been written; the caller must retry them with the same IDs.
    public synchronized Set<String> write(List<ClusterEvent> events) {
        Set<String> written = ConcurrentHashMap.newKeySet();
        if (events.isEmpty()) {
            return written;
        }
        AtomicReference<@Nullable Exception> firstFailure = new AtomicReference<>();
        try {
            KafkaProducer<byte[], byte[]> open = open();
            for (ClusterEvent event : events) {
                if (firstFailure.get() != null) {
                    break; // each further send would block for the same timeout
                }
                var _ = open.send(record(event), (_, failure) -> {
                    if (failure == null) {
                        written.add(event.id());
                    } else {
                        firstFailure.set(failure);
                    }
                });
            }
            open.flush();
        } catch (KafkaException e) {
            firstFailure.set(e);
        }
        Exception failure = firstFailure.get();
        if (failure != null) {
            LOG.warn(
                    "Failed to publish {} events to Kafka; they will be retried: {}",
                    events.size() - written.size(),
                    KafkaErrors.describe(failure));
        }
        return new HashSet<>(written);
    }

    private static ProducerRecord<byte[], byte[]> record(ClusterEvent event) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                Topic.EVENTS.topicName(),
                event.cluster().name().getBytes(StandardCharsets.UTF_8),
                JsonCodec.write(event));
        CloudEvents.kafkaHeaders(event)
                .forEach((name, value) -> record.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        return record;
    }

    private KafkaProducer<byte[], byte[]> open() {
        KafkaProducer<byte[], byte[]> open = producer;
        if (open == null) {
            Map<String, Object> settings = ClientSettings.producer(kafka, "pgbaton-events");
            settings.put("buffer.memory", 1L << 22);
            open = Producers.create(settings);
            producer = open;
        }
        return open;
    }

    void onShutdown(@Observes ShutdownEvent stopping) {
        close();
    }

    @Override
    public synchronized void close() {
        if (producer != null) {
            producer.close(CLOSE_TIMEOUT);
            producer = null;
        }
    }
}
