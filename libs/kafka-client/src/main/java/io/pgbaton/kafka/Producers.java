package io.pgbaton.kafka;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.internals.ProducerInterceptors;
import org.apache.kafka.clients.producer.internals.ProducerMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.ClusterResourceListeners;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/// Creates producers that never make a broker auto-create a topic.
///
/// Kafka's producer has no `allow.auto.create.topics`: each of its metadata requests permits creation. Checking for the
/// topic first is not enough, because a running producer recreates the topic as soon as Kafka comes back empty. This
/// class therefore passes its own metadata to a package-private constructor. `AutoCreationTest` in the failover service
/// fails if an upgrade of kafka-clients breaks this.
public final class Producers {

    private static final Time TIME = new SteadyTime();

    private Producers() {}

    /// Like `new KafkaProducer<>(settings)`. Sending to a missing topic times out after `max.block.ms`.
    public static KafkaProducer<byte[], byte[]> create(Map<String, Object> settings) {
        return refreshable(settings).producer();
    }

    /// Like [#create], for a producer that writes to some of its partitions rarely but urgently.
    public static Refreshable refreshable(Map<String, Object> settings) {
        ProducerConfig config = new ProducerConfig(settings);
        ProducerMetadata metadata = new ExistingTopicsMetadata(config);
        metadata.bootstrap(ClientUtils.parseAndValidateAddresses(
                config.getList(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG),
                config.getString(ProducerConfig.CLIENT_DNS_LOOKUP_CONFIG)));
        if (settings.get(ClientSettings.BROKERS) instanceof BrokerList brokers) {
            brokers.applyTo(metadata);
        }
        return new Refreshable(construct(config, metadata), metadata);
    }

    @SuppressWarnings("unchecked") // reflection loses the type arguments
    private static KafkaProducer<byte[], byte[]> construct(ProducerConfig config, ProducerMetadata metadata) {
        try {
            Constructor<?> constructor = KafkaProducer.class.getDeclaredConstructor(
                    ProducerConfig.class,
                    Serializer.class,
                    Serializer.class,
                    ProducerMetadata.class,
                    KafkaClient.class,
                    ProducerInterceptors.class,
                    ApiVersions.class,
                    Time.class);
            constructor.setAccessible(true);
            // the constructor builds each null argument from the configuration
            return (KafkaProducer<byte[], byte[]>)
                    constructor.newInstance(config, null, null, metadata, null, null, new ApiVersions(), TIME);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof KafkaException failure ? failure : new KafkaException(e);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Failed to create a Kafka producer: unsupported version of kafka-clients", e);
        }
    }

    /// A producer whose partition leaders can be looked up again on demand.
    ///
    /// An idle producer does not notice that a broker is gone. Its next record goes to the former leader, and
    /// reaches the new one only after `request.timeout.ms`.
    public static final class Refreshable {
        private final KafkaProducer<byte[], byte[]> producer;
        private final ProducerMetadata metadata;

        private Refreshable(KafkaProducer<byte[], byte[]> producer, ProducerMetadata metadata) {
            this.producer = producer;
            this.metadata = metadata;
        }

        public KafkaProducer<byte[], byte[]> producer() {
            return producer;
        }

        /// Makes the producer request its metadata along with the next record. Never blocks.
        public void requestRefresh() {
            metadata.requestUpdate(true);
        }

        /// Requests the metadata at once, and returns whether it arrived within `timeout`.
        public boolean refresh(Duration timeout) throws InterruptedException {
            int version = metadata.requestUpdate(true);
            // wakes up the producer's network thread
            producer.flush();
            try {
                metadata.awaitUpdate(version, TIME.timer(timeout));
                return true;
            } catch (TimeoutException _) {
                return false;
            }
        }
    }

    private static final class ExistingTopicsMetadata extends ProducerMetadata {

        ExistingTopicsMetadata(ProducerConfig config) {
            super(
                    config.getLong(ProducerConfig.RETRY_BACKOFF_MS_CONFIG),
                    config.getLong(ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG),
                    config.getLong(ProducerConfig.METADATA_MAX_AGE_CONFIG),
                    config.getLong(ProducerConfig.METADATA_MAX_IDLE_CONFIG),
                    new LogContext(),
                    new ClusterResourceListeners());
        }

        @Override
        public synchronized MetadataRequest.Builder newMetadataRequestBuilder() {
            return new MetadataRequest.Builder(super.newMetadataRequestBuilder().topics(), false);
        }

        @Override
        public synchronized MetadataRequest.Builder newMetadataRequestBuilderForNewTopics() {
            return new MetadataRequest.Builder(
                    super.newMetadataRequestBuilderForNewTopics().topics(), false);
        }
    }
}
