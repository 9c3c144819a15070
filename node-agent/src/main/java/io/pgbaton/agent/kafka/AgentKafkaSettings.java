package io.pgbaton.agent.kafka;

import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.PlaintextPortCheck;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;

/// The agent's overrides of the common Kafka client settings: small buffers and short timeouts.
final class AgentKafkaSettings {

    private static final int METADATA_MILLIS = 60_000;
    /// The longest pause between metadata requests while a client looks for a new partition leader.
    private static final int METADATA_RETRY_MILLIS = 500;
    /// Ten years, in milliseconds.
    private static final long FOREVER_MILLIS = Duration.ofDays(3650).toMillis();

    private AgentKafkaSettings() {}

    static Map<String, Object> producer(KafkaEndpoint kafka, String client) {
        Map<String, Object> settings = ClientSettings.producer(kafka, client);
        // Longer than the request timeout. If a record expires before its request does, the client leaves a gap in
        // its sequence numbers, and Kafka rejects the next record until that one expires too.
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 1_750);
        settings.put(ProducerConfig.METADATA_MAX_AGE_CONFIG, METADATA_MILLIS);
        settings.put(ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG, METADATA_RETRY_MILLIS);
        // A claim may be the first in months, and database clients are waiting for it.
        settings.put(ProducerConfig.METADATA_MAX_IDLE_CONFIG, FOREVER_MILLIS);
        settings.put(ProducerConfig.BUFFER_MEMORY_CONFIG, 1024 * 1024);
        settings.put(ProducerConfig.BATCH_SIZE_CONFIG, 4 * 1024);
        return settings;
    }

    static Map<String, Object> consumer(KafkaEndpoint kafka, String client) {
        Map<String, Object> settings = ClientSettings.consumer(kafka, client);
        settings.put(ConsumerConfig.METADATA_MAX_AGE_CONFIG, METADATA_MILLIS);
        settings.put(ConsumerConfig.RETRY_BACKOFF_MAX_MS_CONFIG, METADATA_RETRY_MILLIS);
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 2_000);
        // A stalled broker keeps its connections open, so only this timeout reveals a new partition leader.
        settings.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, 3_500);
        settings.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, 2 * 1024 * 1024);
        settings.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, 1024 * 1024);
        return settings;
    }

    /// Throws a [KafkaException] if the configured port does not suit this client. The agent keeps running without
    /// Kafka, because standbys can renew its lease.
    static void requireBroker(KafkaEndpoint kafka) {
        PlaintextPortCheck.problem(kafka, "kafka.").ifPresent(reason -> {
            throw new KafkaException(reason);
        });
    }
}
