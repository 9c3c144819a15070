package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.KafkaErrors;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates topics on the same brokers as the decision log, so that all partitions of a cluster have one leader.
/// A transaction then needs fewer requests, and an agent's claim uses the connection that its heartbeats keep open.
record TopicCreation(Admin admin, ReplicationFactor factor) {

    private static final Logger LOG = LoggerFactory.getLogger(TopicCreation.class);

    /// Returns an error message for each topic that could not be created. Kafka chooses the brokers if `found` has
    /// no suitable placement, or if Kafka rejects that placement.
    Map<Topic, String> create(Collection<Topic> topics, TopicSurvey found) throws InterruptedException {
        Collection<Topic> remaining = topics;
        Optional<Map<Integer, List<Integer>>> placement = placementIn(found);
        if (placement.isPresent()) {
            remaining = request(topics, found.shared(), topic -> new NewTopic(topic.topicName(), placement.get()))
                    .keySet();
        }
        return request(
                remaining,
                found.shared(),
                topic -> new NewTopic(topic.topicName(), found.shared(), (short) factor.replicas()));
    }

    /// An auto-created topic may have too few partitions or replicas, which a new topic must not inherit.
    private Optional<Map<Integer, List<Integer>>> placementIn(TopicSurvey found) {
        return Stream.of(Topic.DECISIONS, Topic.HEARTBEATS)
                .map(found::placementOf)
                .filter(placement -> placement.size() == found.shared()
                        && placement.values().stream().allMatch(replicas -> replicas.size() == factor.replicas()))
                .findFirst();
    }

    /// Uses one request, because a broker creates a hundred partitions as fast as twenty.
    private Map<Topic, String> request(Collection<Topic> topics, int partitions, Function<Topic, NewTopic> definition)
            throws InterruptedException {
        Map<String, KafkaFuture<Void>> results = admin.createTopics(topics.stream()
                        .map(topic -> definition.apply(topic).configs(factor.settingsOf(topic)))
                        .toList())
                .values();
        Map<Topic, String> failures = new EnumMap<>(Topic.class);
        for (Topic topic : topics) {
            try {
                Objects.requireNonNull(results.get(topic.topicName())).get();
                LOG.info(
                        "Created topic {} with {} partitions, replication factor {} and min.insync.replicas={}",
                        topic.topicName(),
                        partitions,
                        factor.replicas(),
                        factor.minInSync());
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof TopicExistsException)) {
                    String advice = e.getCause() instanceof InvalidReplicationFactorException
                            ? " Start the missing brokers or set pgbaton.topics.replication-factor."
                            : "";
                    failures.put(
                            topic,
                            "Failed to create topic " + topic.topicName() + ": " + KafkaErrors.describe(e) + advice);
                }
            }
        }
        return failures;
    }
}
