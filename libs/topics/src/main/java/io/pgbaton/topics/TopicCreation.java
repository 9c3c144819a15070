package io.pgbaton.topics;

import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.KafkaErrors;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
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
public record TopicCreation(Admin admin, ReplicationFactor factor) {

    private static final Logger LOG = LoggerFactory.getLogger(TopicCreation.class);

    /// Returns an error message for each topic that could not be created. Settings that Kafka rejects are omitted,
    /// if the brokers' defaults are safe.
    public Map<Topic, String> create(Collection<Topic> topics, TopicSurvey found) throws InterruptedException {
        Map<Topic, String> errors = new EnumMap<>(Topic.class);
        for (Map.Entry<Topic, ExecutionException> failure :
                place(topics, found, factor::settingsOf).entrySet()) {
            Topic topic = failure.getKey();
            Optional<String> cause = TopicRehearsal.isRejectedSetting(failure.getValue())
                    ? createWithFewerSettings(topic, found)
                    : Optional.of(describe(failure.getValue()));
            cause.ifPresent(why -> errors.put(topic, "Failed to create topic " + topic.topicName() + ": " + why));
        }
        return errors;
    }

    private Optional<String> createWithFewerSettings(Topic topic, TopicSurvey found) throws InterruptedException {
        try {
            TopicRehearsal rehearsal = TopicRehearsal.of(admin, topic, found.shared(), factor);
            return rehearsal.refusals().isEmpty()
                    ? Optional.ofNullable(place(List.of(topic), found, _ -> rehearsal.settings())
                                    .get(topic))
                            .map(TopicCreation::describe)
                    : Optional.of("Kafka rejects a required setting: " + String.join("; ", rehearsal.refusals()));
        } catch (ExecutionException e) {
            return e.getCause() instanceof TopicExistsException ? Optional.empty() : Optional.of(describe(e));
        }
    }

    private static String describe(ExecutionException failure) {
        return KafkaErrors.describe(failure)
                + (failure.getCause() instanceof InvalidReplicationFactorException
                        ? " Start the missing brokers or set pgbaton.topics.replication-factor."
                        : "");
    }

    /// Kafka chooses the brokers if `found` has no suitable placement, or if Kafka rejects that placement.
    private Map<Topic, ExecutionException> place(
            Collection<Topic> topics, TopicSurvey found, Function<Topic, Map<String, String>> settings)
            throws InterruptedException {
        Collection<Topic> remaining = topics;
        Optional<Map<Integer, List<Integer>>> placement = placementIn(found);
        if (placement.isPresent()) {
            remaining = request(
                            topics, found.shared(), settings, topic -> new NewTopic(topic.topicName(), placement.get()))
                    .keySet();
        }
        return request(
                remaining,
                found.shared(),
                settings,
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
    private Map<Topic, ExecutionException> request(
            Collection<Topic> topics,
            int partitions,
            Function<Topic, Map<String, String>> settings,
            Function<Topic, NewTopic> definition)
            throws InterruptedException {
        Map<String, KafkaFuture<Void>> results = admin.createTopics(topics.stream()
                        .map(topic -> definition.apply(topic).configs(settings.apply(topic)))
                        .toList())
                .values();
        Map<Topic, ExecutionException> failures = new EnumMap<>(Topic.class);
        for (Topic topic : topics) {
            try {
                Objects.requireNonNull(results.get(topic.topicName())).get();
                LOG.info(
                        "Created topic {} with {} partitions, replication factor {} and the settings {}",
                        topic.topicName(),
                        partitions,
                        factor.replicas(),
                        new TreeMap<>(settings.apply(topic)));
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof TopicExistsException)) {
                    failures.put(topic, e);
                }
            }
        }
        return failures;
    }
}
