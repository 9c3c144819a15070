package io.pgbaton.topics;

import io.pgbaton.contracts.Topic;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/// A snapshot of the existing topics and of the partition count that they should share.
public record TopicSurvey(int shared, Map<Topic, TopicDescription> existing) {

    /// No decision is possible without these topics. The service can run without the others.
    public static final Set<Topic> REQUIRED = Set.copyOf(EnumSet.of(Topic.HEARTBEATS, Topic.DECISIONS));

    public TopicSurvey {
        existing = Map.copyOf(existing);
    }

    public static TopicSurvey of(Admin admin, int shared) throws ExecutionException, InterruptedException {
        Map<Topic, TopicDescription> existing = new EnumMap<>(Topic.class);
        Map<String, KafkaFuture<TopicDescription>> descriptions = admin.describeTopics(
                        Arrays.stream(Topic.values()).map(Topic::topicName).toList())
                .topicNameValues();
        for (Topic topic : Topic.values()) {
            try {
                existing.put(
                        topic,
                        Objects.requireNonNull(descriptions.get(topic.topicName()))
                                .get());
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw e;
                }
            }
        }
        return new TopicSurvey(shared, existing);
    }

    /// Returns the effective settings of existing topics.
    public static Map<Topic, Config> configs(Admin admin, Collection<Topic> topics)
            throws ExecutionException, InterruptedException {
        Map<ConfigResource, Topic> resources = new HashMap<>();
        topics.forEach(topic -> resources.put(new ConfigResource(ConfigResource.Type.TOPIC, topic.topicName()), topic));
        Map<Topic, Config> configs = new EnumMap<>(Topic.class);
        admin.describeConfigs(resources.keySet())
                .all()
                .get()
                .forEach((resource, config) -> configs.put(Objects.requireNonNull(resources.get(resource)), config));
        return configs;
    }

    /// The topic whose partition count the others must have.
    public Topic source() {
        return has(Topic.DECISIONS) ? Topic.DECISIONS : Topic.HEARTBEATS;
    }

    private Optional<TopicDescription> of(Topic topic) {
        return Optional.ofNullable(existing.get(topic));
    }

    public boolean has(Topic topic) {
        return existing.containsKey(topic);
    }

    /// Zero if the topic is missing.
    public int countOf(Topic topic) {
        return of(topic).map(description -> description.partitions().size()).orElse(0);
    }

    /// The lowest replica count among the topic's partitions; zero if the topic is missing.
    public int replicasOf(Topic topic) {
        return of(topic).stream()
                .flatMap(description -> description.partitions().stream())
                .mapToInt(partition -> partition.replicas().size())
                .min()
                .orElse(0);
    }

    /// The IDs of each partition's replicas, with the preferred leader first; empty if the topic is missing.
    public Map<Integer, List<Integer>> placementOf(Topic topic) {
        return of(topic).stream()
                .flatMap(description -> description.partitions().stream())
                .collect(Collectors.toMap(
                        TopicPartitionInfo::partition,
                        partition -> partition.replicas().stream().map(Node::id).toList()));
    }

    /// Whether the partition exists and has a leader.
    public boolean isWritable(Topic topic, int partition) {
        return partition < countOf(topic)
                && of(topic)
                        .map(description ->
                                description.partitions().get(partition).leader())
                        .filter(leader -> !leader.isEmpty())
                        .isPresent();
    }

    public Optional<Uuid> idOf(Topic topic) {
        return of(topic).map(TopicDescription::topicId);
    }

    public List<Topic> missing() {
        return Arrays.stream(Topic.values()).filter(topic -> !has(topic)).toList();
    }

    public List<Topic> differing() {
        return Arrays.stream(Topic.values())
                .filter(topic -> has(topic) && countOf(topic) != shared)
                .toList();
    }
}
