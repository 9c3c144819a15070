package io.pgbaton.topics;

import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.KafkaErrors;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives auto-created topics their replicas and settings, one step per call. It never removes a replica, overrides a
/// topic-level setting, or shortens the retention of anything but heartbeats.
public final class TopicRepair {

    private static final Logger LOG = LoggerFactory.getLogger(TopicRepair.class);

    private final OptionalInt configuredReplicas;
    /// Topics for which Kafka rejected a change. Brokers log each rejection, so it is not retried.
    private final Set<Uuid> rejected = new HashSet<>();

    public TopicRepair(OptionalInt configuredReplicas) {
        this.configuredReplicas = configuredReplicas;
    }

    /// The failover service always sets `cleanup.policy` on a topic; auto-creation never does.
    public static boolean isAutoCreated(Config config) {
        return !isOverridden(config, TopicConfig.CLEANUP_POLICY_CONFIG);
    }

    private static boolean isOverridden(Config config, String name) {
        ConfigEntry entry = config.get(name);
        return entry != null && entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
    }

    public void advance(Admin admin, TopicSurvey survey, Map<Topic, Config> configs)
            throws ExecutionException, InterruptedException {
        for (Map.Entry<Topic, Config> each : configs.entrySet()) {
            Topic topic = each.getKey();
            TopicDescription description = survey.existing().get(topic);
            if (description != null
                    && isAutoCreated(each.getValue())
                    && survey.countOf(topic) == survey.shared()
                    && !rejected.contains(description.topicId())) {
                repair(admin, topic, description, each.getValue());
            }
        }
    }

    private void repair(Admin admin, Topic topic, TopicDescription description, Config config)
            throws ExecutionException, InterruptedException {
        ReplicationFactor factor = ReplicationFactor.of(admin, configuredReplicas);
        List<TopicPartitionInfo> partitions = description.partitions();
        try {
            if (partitions.stream().anyMatch(partition -> partition.replicas().size() < factor.replicas())) {
                addReplicas(admin, description, factor.replicas());
            } else if (partitions.stream().allMatch(partition -> partition.isr().size() >= factor.minInSync())) {
                // raising min.insync.replicas before the new replicas are in sync would block heartbeats
                configure(admin, topic, config, factor);
            }
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof RetriableException)) {
                rejected.add(description.topicId());
                LOG.warn(
                        "Failed to repair auto-created topic {}: {}. Repair it manually (docs/reference/topics.md).",
                        topic.topicName(),
                        KafkaErrors.describe(e));
            }
        }
    }

    /// Does nothing until enough brokers are running.
    private static void addReplicas(Admin admin, TopicDescription topic, int replicas)
            throws ExecutionException, InterruptedException {
        List<Node> brokers = List.copyOf(admin.describeCluster().nodes().get());
        if (brokers.size() < replicas) {
            return;
        }
        Map<TopicPartition, Optional<NewPartitionReassignment>> plan = new HashMap<>();
        for (TopicPartitionInfo partition : topic.partitions()) {
            if (partition.replicas().size() < replicas) {
                plan.put(
                        new TopicPartition(topic.name(), partition.partition()),
                        Optional.of(new NewPartitionReassignment(place(partition, brokers, replicas))));
            }
        }
        admin.alterPartitionReassignments(plan).all().get();
        LOG.info("Raising the replication factor of auto-created topic {} to {}", topic.name(), replicas);
    }

    /// Keeps the current replicas and adds brokers round-robin, preferring racks that hold the fewest replicas.
    static List<Integer> place(TopicPartitionInfo partition, List<Node> brokers, int replicas) {
        List<Node> chosen = new ArrayList<>(partition.replicas());
        List<Node> candidates = new ArrayList<>(brokers);
        candidates.sort(Comparator.comparingInt(Node::id));
        Collections.rotate(candidates, partition.partition());
        candidates.removeIf(broker -> chosen.stream().anyMatch(replica -> replica.id() == broker.id()));
        while (chosen.size() < replicas) {
            Node next = Collections.min(candidates, Comparator.comparingLong(broker -> inSameRack(broker, chosen)));
            candidates.remove(next);
            chosen.add(next);
        }
        return chosen.stream().map(Node::id).toList();
    }

    private static long inSameRack(Node broker, List<Node> others) {
        return others.stream()
                .filter(other -> broker.hasRack() && broker.rack().equals(other.rack()))
                .count();
    }

    private static void configure(Admin admin, Topic topic, Config config, ReplicationFactor factor)
            throws ExecutionException, InterruptedException {
        Map<String, String> settings = missingSettings(topic, config, factor);
        alter(admin, topic, settings, new AlterConfigsOptions());
        LOG.info("Configured auto-created topic {}: {}", topic.topicName(), settings);
    }

    /// Returns the settings that the repair gives an auto-created topic.
    static Map<String, String> missingSettings(Topic topic, Config config, ReplicationFactor factor) {
        Map<String, String> settings = factor.settingsOf(topic);
        settings.keySet().removeIf(name -> isOverridden(config, name));
        if (topic != Topic.HEARTBEATS && !TopicAudit.hasShortRetention(topic, config)) {
            settings.remove(TopicConfig.RETENTION_MS_CONFIG);
        }
        return settings;
    }

    static void alter(Admin admin, Topic topic, Map<String, String> settings, AlterConfigsOptions options)
            throws ExecutionException, InterruptedException {
        List<AlterConfigOp> changes = settings.entrySet().stream()
                .map(setting -> new ConfigEntry(setting.getKey(), setting.getValue()))
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic.topicName()), changes), options)
                .all()
                .get();
    }
}
