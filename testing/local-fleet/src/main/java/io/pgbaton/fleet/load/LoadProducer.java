package io.pgbaton.fleet.load;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.signing.RecordSigner;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// The Kafka producer that all simulated agents share. Like an agent, it drops reports while Kafka is
/// unavailable.
final class LoadProducer implements AutoCloseable {

    /// What the agents of 10,000 clusters send within their delivery timeout of 1.5 s.
    private static final long MAX_UNACKNOWLEDGED = 65_000;

    private final KafkaProducer<byte[], byte[]> producer;
    /// Certificate signatures are slow, and on real hosts they do not delay other agents' heartbeats.
    private final ExecutorService signing = Executors.newSingleThreadExecutor();
    private final AtomicLong unacknowledged = new AtomicLong();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong outages = new AtomicLong();
    private volatile long lastAcknowledged;

    LoadProducer(Map<String, Object> login) {
        Map<String, Object> settings = new HashMap<>(login);
        settings.put(ProducerConfig.LINGER_MS_CONFIG, 50);
        settings.put(ProducerConfig.BATCH_SIZE_CONFIG, 128 * 1024);
        settings.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, 4 << 20);
        settings.put(ProducerConfig.SEND_BUFFER_CONFIG, -1);
        settings.put(ProducerConfig.BUFFER_MEMORY_CONFIG, 160L << 20);
        settings.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, 3_000);
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 5_000);
        settings.put(ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG, 500);
        producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    void publish(RecordSigner signer, Topic topic, ClusterId cluster, byte[] value) {
        if (topic != Topic.HEARTBEATS) {
            signing.execute(() -> send(signer, topic, cluster, value));
        } else if (unacknowledged.get() < MAX_UNACKNOWLEDGED) {
            send(signer, topic, cluster, value);
        } else {
            dropped.incrementAndGet();
        }
    }

    private void send(RecordSigner signer, Topic topic, ClusterId cluster, byte[] value) {
        ProducerRecord<byte[], byte[]> record =
                new ProducerRecord<>(topic.topicName(), cluster.name().getBytes(StandardCharsets.UTF_8), value);
        record.headers().add(RecordSigner.HEADER, signer.sign(record.topic(), null, record.key(), record.value()));
        unacknowledged.incrementAndGet();
        var _ = producer.send(record, (_, failure) -> completed(failure == null));
    }

    private void completed(boolean stored) {
        unacknowledged.decrementAndGet();
        if (!stored) {
            dropped.incrementAndGet();
            return;
        }
        long now = System.nanoTime();
        if (acknowledged.getAndIncrement() > 0 && now - lastAcknowledged > LoadCluster.LEASE.toNanos()) {
            outages.incrementAndGet();
        }
        lastAcknowledged = now;
    }

    long acknowledged() {
        return acknowledged.get();
    }

    long dropped() {
        return dropped.get();
    }

    /// How often Kafka has returned after more than a lease. Every primary must then claim its term again.
    long outages() {
        return outages.get();
    }

    @Override
    public void close() {
        signing.shutdownNow();
        producer.close(Duration.ZERO);
    }
}
