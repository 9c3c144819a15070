package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.run.MarkerSender;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.kafka.Producers;
import io.pgbaton.kafka.SignedSend;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the records that must never wait for a transaction: markers and operator requests.
public final class NonTransactionalSender implements MarkerSender, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NonTransactionalSender.class);

    private final KafkaSettings settings;
    private volatile KafkaProducer<byte[], byte[]> producer;
    private final String writer;
    private final AtomicLong numbers = new AtomicLong();

    /// A later marker proves everything that an earlier one would, so at most one per partition waits.
    private final Map<Integer, Marker> unsentMarkers = new ConcurrentHashMap<>();

    /// A send may block while Kafka is unavailable, and the decision thread must not.
    private final ExecutorService markers = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("pgbaton-markers").factory());

    /// A send also blocks while the requests topic is missing, which must not delay markers. Only the latest
    /// introduction waits.
    private final ExecutorService introductions = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(1),
            Thread.ofPlatform().daemon().name("pgbaton-introductions").factory(),
            new ThreadPoolExecutor.DiscardOldestPolicy());

    /// `writer` identifies this service process, so that it recognizes its own markers.
    public NonTransactionalSender(KafkaSettings settings, String writer) {
        this.settings = settings;
        this.producer = Producers.create(settings.producer());
        this.writer = writer;
    }

    /// Replaces the producer, whose ID and sequence numbers are invalid in a new log. Sends in flight fail.
    public void reconnect() {
        KafkaProducer<byte[], byte[]> old = producer;
        producer = Producers.create(settings.producer());
        old.close(Duration.ZERO);
    }

    @Override
    public Marker next(ClusterId cluster) {
        return new Marker(cluster, writer, numbers.incrementAndGet());
    }

    @Override
    public void send(int partition, Marker marker) {
        if (unsentMarkers.put(partition, marker) == null) {
            markers.execute(() -> {
                Marker latest = Objects.requireNonNull(unsentMarkers.remove(partition));
                sendOrLog(
                        new ProducerRecord<>(
                                Topic.HEARTBEATS.topicName(),
                                partition,
                                keyOf(latest.cluster()),
                                JsonCodec.write(latest)),
                        "a marker for " + latest.cluster());
            });
        }
    }

    /// Sends an introduction to the other instances. A lost one is sent again later.
    public void send(VerifiedGroupMembers.Introduction introduction) {
        introductions.execute(() -> sendOrLog(
                new ProducerRecord<>(Topic.REQUESTS.topicName(), keyOf(ClusterId.FLEET), JsonCodec.write(introduction)),
                "this instance's introduction to the other failover services"));
    }

    /// Sends the inspection request of a dry run. It may block while Kafka is unavailable.
    public void send(Decision.Inspect inspect) {
        sendOrLog(
                new ProducerRecord<>(Topic.DECISIONS.topicName(), keyOf(inspect.cluster()), JsonCodec.write(inspect)),
                "an inspection request for " + inspect.cluster());
    }

    private void sendOrLog(ProducerRecord<byte[], byte[]> record, String description) {
        try {
            var _ = producer.send(record, (_, failure) -> {
                if (failure != null) {
                    LOG.warn("Failed to send {}: {}", description, KafkaErrors.describe(failure));
                }
            });
        } catch (KafkaException | IllegalStateException e) {
            LOG.warn("Failed to send {}: {}", description, KafkaErrors.describe(e));
        }
    }

    /// Completes when Kafka has acknowledged the request.
    public CompletableFuture<Void> send(Request request) {
        CompletableFuture<Void> sent = new CompletableFuture<>();
        try {
            SignedSend.send(
                    settings.bus(),
                    producer,
                    new ProducerRecord<>(
                            Topic.REQUESTS.topicName(), keyOf(request.cluster()), JsonCodec.write(request)),
                    (_, failure) -> {
                        if (failure == null) {
                            sent.complete(null);
                        } else {
                            sent.completeExceptionally(failure);
                        }
                    });
        } catch (KafkaException | IllegalStateException e) {
            sent.completeExceptionally(e);
        }
        return sent;
    }

    private static byte[] keyOf(ClusterId cluster) {
        return cluster.name().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        markers.shutdownNow();
        introductions.shutdownNow();
        producer.close(Duration.ofSeconds(1));
    }
}
