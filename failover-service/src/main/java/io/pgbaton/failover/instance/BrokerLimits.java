package io.pgbaton.failover.instance;

import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.KafkaErrors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The broker limits that affect the duration of a failover.
///
/// @param minSessionTimeout the minimum time for which a group member must be silent before it is replaced
/// @param maxTransactionTimeout how long a transaction may stay open and block readers of the decision log
record BrokerLimits(Duration minSessionTimeout, Duration maxTransactionTimeout) {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerLimits.class);
    private static final String SESSION = "group.min.session.timeout.ms";
    private static final String TRANSACTION = "transaction.max.timeout.ms";
    /// The default `transaction.timeout.ms` of Kafka's producers, which fail if the brokers' limit is lower.
    private static final Duration LONG_TRANSACTION = Duration.ofSeconds(60);

    private static final BrokerLimits KAFKA_DEFAULTS = new BrokerLimits(Duration.ofSeconds(6), Duration.ofMinutes(15));

    /// Returns the largest value of each limit among the brokers, or Kafka's default if no broker reports it.
    static BrokerLimits of(Admin admin) throws InterruptedException {
        try {
            List<ConfigResource> brokers = admin.describeCluster().nodes().get().stream()
                    .map(node -> new ConfigResource(ConfigResource.Type.BROKER, node.idString()))
                    .toList();
            Collection<Config> configs =
                    admin.describeConfigs(brokers).all().get().values();
            return new BrokerLimits(
                    maximum(configs, SESSION, KAFKA_DEFAULTS.minSessionTimeout()),
                    maximum(configs, TRANSACTION, KAFKA_DEFAULTS.maxTransactionTimeout()));
        } catch (ExecutionException e) {
            LOG.warn(
                    "Failed to read {} and {} from the brokers, assuming Kafka's defaults: {}",
                    SESSION,
                    TRANSACTION,
                    KafkaErrors.describe(e));
            return KAFKA_DEFAULTS;
        }
    }

    private static Duration maximum(Collection<Config> brokers, String name, Duration fallback) {
        OptionalLong millis = brokers.stream()
                .map(broker -> broker.get(name))
                .filter(Objects::nonNull)
                .map(entry -> entry.value())
                .filter(Objects::nonNull)
                .mapToLong(Long::parseLong)
                .max();
        return millis.isPresent() ? Duration.ofMillis(millis.getAsLong()) : fallback;
    }

    /// Returns how long an instance may be silent before its partitions are reassigned: the lease (rule O3), or the
    /// brokers' minimum if that is longer.
    Duration session(Duration lease) {
        return minSessionTimeout.compareTo(lease) <= 0 ? lease : minSessionTimeout;
    }

    /// Optional broker tuning that would shorten a failover, one line per setting.
    List<String> hints(Duration lease) {
        List<String> hints = new ArrayList<>();
        if (minSessionTimeout.compareTo(lease) > 0) {
            hints.add("A failed failover service is replaced after " + minSessionTimeout.toMillis() + " ms. Optional: "
                    + SESSION + "=" + lease.toMillis() + " on the brokers shortens this to the lease.");
        }
        if (maxTransactionTimeout.compareTo(LONG_TRANSACTION) > 0) {
            hints.add("A transaction that another client leaves open on " + Topic.DECISIONS.topicName()
                    + " can delay failovers for up to " + maxTransactionTimeout.toMillis()
                    + " ms. Restrict write access to that topic. Do not lower " + TRANSACTION
                    + " below 60000 on a shared Kafka: it breaks other applications' transactional producers.");
        }
        return hints;
    }
}
