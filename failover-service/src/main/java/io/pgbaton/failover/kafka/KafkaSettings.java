package io.pgbaton.failover.kafka;

import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.KafkaEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.producer.ProducerConfig;

/// The Kafka address and the client settings that the failover service needs in addition to the shared ones.
///
/// @param replicationFactor for new topics; if empty, it is derived from the size of the Kafka cluster
public record KafkaSettings(KafkaEndpoint bus, int partitions, OptionalInt replicationFactor) {

    /// The consumer group, the client ID and the prefix of the transactional IDs.
    static final String GROUP = "pgbaton-failover";

    /// Ten years, in milliseconds.
    private static final long FOREVER_MILLIS = Duration.ofDays(3650).toMillis();

    /// A silent broker causes no error that would trigger a metadata refresh, so clients poll for new leaders.
    private static final int METADATA_MAX_AGE_MILLIS = 1_000;
    /// After a zone failure, no cluster of a dead service can fail over until a rebalance has waited this long for
    /// it. It is kept between half a lease and one lease.
    private static final int REBALANCE_TIMEOUT_MILLIS = 1_500;

    public KafkaSettings {
        if (partitions < 1 || partitions > 1000) {
            throw new IllegalArgumentException("pgbaton.topics.partitions is " + partitions + ": use 1 to 1000");
        }
        if (replicationFactor.stream().anyMatch(factor -> factor < 1 || factor > 9)) {
            throw new IllegalArgumentException(
                    "pgbaton.topics.replication-factor is " + replicationFactor.getAsInt() + ": use 1 to 9");
        }
    }

    public KafkaSettings(KafkaEndpoint bus, int partitions) {
        this(bus, partitions, OptionalInt.empty());
    }

    public String bootstrapServers() {
        return bus.bootstrapServers();
    }

    public Map<String, Object> admin() {
        return withFastRetries(ClientSettings.admin(bus, GROUP));
    }

    /// Retries quickly, because every cluster waits for these requests.
    private static Map<String, Object> withFastRetries(Map<String, Object> settings) {
        settings.put(CommonClientConfigs.RETRY_BACKOFF_MS_CONFIG, 50);
        settings.put(CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG, 250);
        return settings;
    }

    public Map<String, Object> consumer() {
        Map<String, Object> settings = withFastRetries(ClientSettings.consumer(bus, GROUP));
        // lost records must cause a new takeover, not a silent offset reset
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        // a stalled broker keeps its connections open, so only a timeout reveals that its partitions have a new
        // leader
        settings.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, 3000);
        settings.put(ConsumerConfig.METADATA_MAX_AGE_CONFIG, METADATA_MAX_AGE_MILLIS);
        settings.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 2000);
        settings.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, 10_000);
        return settings;
    }

    /// The consumer of the decision thread.
    Map<String, Object> reader() {
        Map<String, Object> settings = consumer();
        // the client sends the next fetch request only when the previous response has been returned in full
        settings.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, Integer.MAX_VALUE);
        // a decision is read only after the previous fetch has been processed, so a backlog must come in small parts
        settings.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, 256 * 1024);
        settings.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, 1536 * 1024);
        // lets the operating system size the socket buffer
        settings.put(ConsumerConfig.RECEIVE_BUFFER_CONFIG, -1);
        return settings;
    }

    /// A member of the consumer group that distributes the partitions. Only `session` is subject to the brokers'
    /// `group.min.session.timeout.ms`; all other timeouts follow the lease.
    public Map<String, Object> member(Duration session, Duration lease) {
        int leaseMillis = Math.toIntExact(lease.toMillis());
        Map<String, Object> settings = consumer();
        settings.put(CommonClientConfigs.GROUP_ID_CONFIG, GROUP);
        settings.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "classic");
        settings.put(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, Math.toIntExact(session.toMillis()));
        settings.put(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, leaseMillis / 6);
        // also the rebalance timeout: a rebalance removes members that do not rejoin within this time
        settings.put(
                ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG,
                Math.clamp(REBALANCE_TIMEOUT_MILLIS, leaseMillis / 2, leaseMillis));
        settings.put(
                ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG,
                List.of(CooperativeStickyAssignor.class.getName()));
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "latest");
        // the group leader blocks until a due metadata update completes, so a frequent one could reach a silent
        // broker and make the leader miss the rebalance timeout
        settings.remove(ConsumerConfig.METADATA_MAX_AGE_CONFIG);
        settings.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, leaseMillis);
        settings.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, leaseMillis);
        return settings;
    }

    public Map<String, Object> producer() {
        Map<String, Object> settings = withFastRetries(ClientSettings.producer(bus, GROUP));
        settings.put(ProducerConfig.BUFFER_MEMORY_CONFIG, 8L * 1024 * 1024);
        settings.put(ProducerConfig.METADATA_MAX_AGE_CONFIG, METADATA_MAX_AGE_MILLIS);
        return settings;
    }

    public Map<String, Object> transactional(int partition) {
        Map<String, Object> settings = producer();
        settings.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, GROUP + "-" + partition);
        settings.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, 10_000);
        // collects a transaction into one request per broker, until the writer flushes it
        settings.put(ProducerConfig.LINGER_MS_CONFIG, 100);
        // there is one producer per partition, which is too many for frequent metadata requests
        settings.remove(ProducerConfig.METADATA_MAX_AGE_CONFIG);
        // a transaction that directly follows another is retried until the first one's markers are written
        settings.put(CommonClientConfigs.RETRY_BACKOFF_MS_CONFIG, 5);
        settings.put(CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG, 200);
        // a failover may be the first transaction in months, so keep the metadata and the connections
        settings.put(ProducerConfig.METADATA_MAX_IDLE_CONFIG, FOREVER_MILLIS);
        settings.put(CommonClientConfigs.CONNECTIONS_MAX_IDLE_MS_CONFIG, FOREVER_MILLIS);
        // limits the commit, and the first start against a broker that must create its transaction log
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, 5000);
        return settings;
    }
}
