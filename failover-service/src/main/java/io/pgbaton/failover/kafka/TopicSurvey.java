package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.Topic;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;

/// A snapshot of the existing topics and of the partition count that they should share.
public record TopicSurvey(int shared, Map<Topic, TopicDescription> existing) {

    /// No decision is possible without these topics. The service can run without the others.
    public static final Set<Topic> REQUIRED = Set.copyOf(EnumSet.of(Topic.HEARTBEATS, Topic.DECISIONS));

    public TopicSurvey {
        existing = Map.copyOf(existing);
    }

    private Optional<TopicDescription> of(Topic topic) {
        return Optional.ofNullable(existing.get(topic));
    }

    boolean has(Topic topic) {
        return existing.containsKey(topic);
    }

    /// Zero if the topic is missing.
    int countOf(Topic topic) {
        return of(topic).map(description -> description.partitions().size()).orElse(0);
    }

    /// The lowest replica count among the topic's partitions; zero if the topic is missing.
    int replicasOf(Topic topic) {
        return of(topic).stream()
                .flatMap(description -> description.partitions().stream())
                .mapToInt(partition -> partition.replicas().size())
                .min()
                .orElse(0);
    }

    /// The IDs of each partition's replicas, with the preferred leader first; empty if the topic is missing.
    Map<Integer, List<Integer>> placementOf(Topic topic) {
        return of(topic).stream()
                .flatMap(description -> description.partitions().stream())
                .collect(Collectors.toMap(
                        TopicPartitionInfo::partition,
                        partition -> partition.replicas().stream().map(Node::id).toList()));
    }

    /// Whether the partition exists and has a leader.
    boolean isWritable(Topic topic, int partition) {
        return partition < countOf(topic)
                && of(topic)
                        .map(description ->
                                description.partitions().get(partition).leader())
                        .filter(leader -> !leader.isEmpty())
                        .isPresent();
    }

    Optional<Uuid> idOf(Topic topic) {
        return of(topic).map(TopicDescription::topicId);
    }

    List<Topic> missing() {
        return Arrays.stream(Topic.values()).filter(topic -> !has(topic)).toList();
    }

    List<Topic> differing() {
        return Arrays.stream(Topic.values())
                .filter(topic -> has(topic) && countOf(topic) != shared)
                .toList();
    }
}
