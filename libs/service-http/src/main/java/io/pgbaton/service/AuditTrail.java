package io.pgbaton.service;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.CloudEvents;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.kafka.Producers;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes audit events: who requested what from this service, and with what result. Callers never wait for
/// Kafka. Each entry is also written to the service log, so it survives a Kafka outage.
@ApplicationScoped
public class AuditTrail {

    private static final Logger LOG = LoggerFactory.getLogger("pgbaton.audit");
    private static final int MAX_QUEUED = 1_000;

    private final KafkaEndpoint kafka;
    private final ThreadPoolExecutor executor = new ThreadPoolExecutor(
            1,
            1,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(MAX_QUEUED),
            Thread.ofPlatform().daemon().name("pgbaton-audit").factory(),
            (_, _) -> LOG.error(
                    "Failed to queue an audit event: {} events are already waiting for Kafka. The event is recorded only in the service log",
                    MAX_QUEUED));
    private @Nullable KafkaProducer<byte[], byte[]> producer;

    AuditTrail(
            ServiceCredentials credentials,
            @ConfigProperty(name = "pgbaton.bus", defaultValue = ServiceCredentials.DEFAULT_BOOTSTRAP_SERVERS)
                    String servers) {
        this.kafka = credentials.kafkaEndpoint(servers);
    }

    /// Logs an audit event and queues it for Kafka.
    ///
    /// @param cluster [ClusterId#FLEET] if the event does not concern a single cluster
    /// @param details a human-readable sentence
    /// @param data the same facts by name (`principal`, `role`, `address`, `action`, …); never a secret
    public void publish(EventKind kind, ClusterId cluster, String details, Map<String, String> data) {
        LOG.info("{} {}: {} {}", kind.wireName(), cluster, details, data);
        boolean successful = kind != EventKind.ACCESS_DENIED && kind != EventKind.SIGNATURE_REFUSED;
        ClusterEvent event = new ClusterEvent(
                UUID.randomUUID().toString(),
                Instant.now(),
                cluster,
                new ClusterEvent.Subject(kind.wireName(), null, Term.NONE, null),
                new ClusterEvent.Outcome(successful, kind.severity(), details, data));
        executor.execute(() -> send(event));
    }

    private void send(ClusterEvent event) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                Topic.EVENTS.topicName(),
                event.cluster().name().getBytes(StandardCharsets.UTF_8),
                JsonCodec.write(event));
        CloudEvents.kafkaHeaders(event)
                .forEach((name, value) -> record.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        try {
            var _ = open().send(record, (_, failure) -> {
                if (failure != null) {
                    LOG.warn(
                            "Failed to publish audit event {} to Kafka: {}", event.id(), KafkaErrors.describe(failure));
                }
            });
        } catch (KafkaException e) {
            LOG.warn("Failed to publish audit event {} to Kafka: {}", event.id(), KafkaErrors.describe(e));
        }
    }

    private synchronized KafkaProducer<byte[], byte[]> open() {
        KafkaProducer<byte[], byte[]> open = producer;
        if (open == null) {
            Map<String, Object> settings = ClientSettings.producer(kafka, "pgbaton-audit");
            // The producer has a dedicated thread, so it can wait for an unavailable broker.
            settings.put("max.block.ms", 60_000);
            settings.put("delivery.timeout.ms", 60_000);
            settings.put("buffer.memory", 1L << 20);
            open = Producers.create(settings);
            producer = open;
        }
        return open;
    }

    /// Events that cannot be published within one second remain only in the service log.
    void close(@Observes ShutdownEvent event) {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(1, TimeUnit.SECONDS)) {
                executor.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        closeProducer();
    }

    private synchronized void closeProducer() {
        if (producer != null) {
            producer.close(Duration.ofSeconds(1));
        }
    }
}
