package io.pgbaton.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// The Kafka client settings that all components share: short timeouts, acknowledgement by all in-sync replicas,
/// and reading only committed records. Components add their own settings to the returned map. `clientId` identifies
/// the client in broker logs and quotas.
public final class ClientSettings {

    /// The configuration key under which the interceptors find the [RecordSigning].
    private static final String RECORDS = "pgbaton.records";

    /// The configuration key of the [BrokerList].
    public static final String BROKERS = "pgbaton.brokers";

    /// The timings that an operator may configure. Kafka's client doubles each from its initial value to its
    /// maximum, with 20 % jitter.
    private enum Backoff {
        RECONNECT(
                CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG,
                CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG,
                50,
                10),
        /// A client looks for a new partition leader only when its connection attempt to a silent broker times
        /// out.
        CONNECTION_SETUP(
                CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG,
                CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG,
                1_000,
                2);

        private final String initialKey;
        private final String maximumKey;
        private final int initialMillis;
        /// The default maximum, as a multiple of the initial value.
        private final int growth;

        Backoff(String initialKey, String maximumKey, int initialMillis, int growth) {
            this.initialKey = initialKey;
            this.maximumKey = maximumKey;
            this.initialMillis = initialMillis;
            this.growth = growth;
        }
    }

    private ClientSettings() {}

    /// Parses the back-off settings in `configured` and ignores all others. Throws `IllegalArgumentException` for
    /// an invalid value; `prefix` precedes the setting's name in the message.
    static Map<String, Object> backoffs(Map<String, String> configured, String prefix) {
        Map<String, Object> settings = new HashMap<>();
        for (Backoff backoff : Backoff.values()) {
            if (configured.containsKey(backoff.initialKey) || configured.containsKey(backoff.maximumKey)) {
                int initial = millis(configured, backoff.initialKey, backoff.initialMillis, prefix);
                int maximum = millis(configured, backoff.maximumKey, initial * backoff.growth, prefix);
                if (maximum <= initial) {
                    throw new IllegalArgumentException(prefix + backoff.maximumKey + " must be greater than " + prefix
                            + backoff.initialKey + " (" + initial + "): otherwise Kafka's client applies no jitter");
                }
                settings.put(backoff.initialKey, initial);
                settings.put(backoff.maximumKey, maximum);
            }
        }
        return settings;
    }

    private static int millis(Map<String, String> configured, String key, int defaultMillis, String prefix) {
        String value = configured.get(key);
        if (value == null) {
            return defaultMillis;
        }
        if (!value.strip().matches("[1-9][0-9]{0,5}")) {
            throw new IllegalArgumentException(
                    prefix + key + " is \"" + value + "\": use a number of milliseconds from 1 to 999999");
        }
        return Integer.parseInt(value.strip());
    }

    public static Map<String, Object> admin(KafkaEndpoint kafka, String clientId) {
        Map<String, Object> settings = common(kafka, clientId);
        settings.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, 3_000);
        settings.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, 5_000);
        return settings;
    }

    /// Keys and values are byte arrays, whose format `contracts` defines.
    public static Map<String, Object> producer(KafkaEndpoint kafka, String clientId) {
        Map<String, Object> settings = common(kafka, clientId);
        settings.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        settings.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        // After a timeout, the client renumbers its other open requests, and a slow broker then stores them twice.
        // Consumers would report that as a replay attack (rule D3).
        settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
        settings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        settings.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, 1_500);
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 3_000);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, 1_000);
        kafka.records().ifPresent(signed -> {
            settings.put(ProducerConfig.INTERCEPTOR_CLASSES_CONFIG, List.of(SigningInterceptor.class.getName()));
            settings.put(RECORDS, signed);
        });
        return settings;
    }

    public static Map<String, Object> consumer(KafkaEndpoint kafka, String clientId) {
        Map<String, Object> settings = common(kafka, clientId);
        settings.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        // the failover service creates the topics with the required settings
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        // bounds the time until added partitions are noticed
        settings.put(ConsumerConfig.METADATA_MAX_AGE_CONFIG, 10_000);
        settings.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, 5_000);
        kafka.records().ifPresent(signed -> {
            settings.put(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG, List.of(VerifyingInterceptor.class.getName()));
            settings.put(RECORDS, signed);
        });
        return settings;
    }

    static RecordSigning recordsOf(Map<String, ?> settings) {
        return (RecordSigning) Objects.requireNonNull(settings.get(RECORDS), RECORDS);
    }

    static BrokerList brokersOf(Map<String, ?> settings) {
        return (BrokerList) Objects.requireNonNull(settings.get(BROKERS), BROKERS);
    }

    private static Map<String, Object> common(KafkaEndpoint kafka, String clientId) {
        Map<String, Object> settings = new HashMap<>(kafka.security().settings());
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, kafka.bootstrapServers());
        settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, clientId);
        settings.put(BROKERS, new BrokerList(kafka::bootstrapServers));
        // A client returns to the bootstrap servers at once if every broker that it knows refuses it. Silent brokers
        // can keep it busy with connection attempts, and then only this timeout applies.
        settings.put(CommonClientConfigs.METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS_CONFIG, 15_000);
        settings.put(CommonClientConfigs.METADATA_MAX_AGE_CONFIG, 30_000);
        for (Backoff backoff : Backoff.values()) {
            settings.putIfAbsent(backoff.initialKey, backoff.initialMillis);
            settings.putIfAbsent(backoff.maximumKey, backoff.initialMillis * backoff.growth);
        }
        settings.put(CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG, "");
        settings.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        return settings;
    }
}
