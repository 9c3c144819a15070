package io.pgbaton.topics;

import io.pgbaton.contracts.Topic;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/// The number of replicas of a new topic. It never depends on how many brokers are running.
public record ReplicationFactor(int replicas) {

    /// The smallest factor that survives the loss of a broker with two replicas of every acknowledged record.
    static final int SAFE = 3;

    static final int SAFE_IN_SYNC = 2;

    /// The configured factor, or else the size of the Kafka cluster, up to [#SAFE].
    public static ReplicationFactor of(Admin admin, OptionalInt configured)
            throws ExecutionException, InterruptedException {
        if (configured.isPresent()) {
            return new ReplicationFactor(configured.getAsInt());
        }
        int registered = registeredBrokers(admin);
        return new ReplicationFactor(
                registered >= SAFE ? SAFE : Math.min(SAFE, Math.max(registered, offsetsTopicReplicas(admin))));
    }

    /// Includes brokers that are down. Zero before Kafka 4.0, which lists only running brokers.
    private static int registeredBrokers(Admin admin) throws ExecutionException, InterruptedException {
        try {
            return admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                    .nodes()
                    .get()
                    .size();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnsupportedVersionException) {
                return 0;
            }
            throw e;
        }
    }

    /// Covers brokers that have never started. Consumer groups do not work with fewer brokers than this, so the
    /// setting is a lower bound for the size of any cluster that the failover service can use.
    private static int offsetsTopicReplicas(Admin admin) throws ExecutionException, InterruptedException {
        Collection<Node> running = admin.describeCluster().nodes().get();
        List<ConfigResource> broker = running.stream()
                .limit(1)
                .map(node -> new ConfigResource(ConfigResource.Type.BROKER, node.idString()))
                .toList();
        try {
            return admin.describeConfigs(broker).all().get().values().stream()
                    .flatMap(config -> config.entries().stream())
                    .filter(entry -> entry.name().equals("offsets.topic.replication.factor") && entry.value() != null)
                    .map(ConfigEntry::value)
                    .map(Integer::valueOf)
                    .findFirst()
                    .orElse(SAFE);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RetriableException) {
                throw e;
            }
            return SAFE;
        }
    }

    /// Leaves room for one broker to be down.
    int minInSync() {
        return replicas >= SAFE ? SAFE_IN_SYNC : 1;
    }

    /// All settings of `topic` at this replication factor.
    Map<String, String> settingsOf(Topic topic) {
        Map<String, String> settings = new HashMap<>(topic.settings());
        settings.put(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, Integer.toString(minInSync()));
        if (replicas == 1 && topic.needsFlush()) {
            settings.put(TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG, "1");
        }
        return settings;
    }
}
