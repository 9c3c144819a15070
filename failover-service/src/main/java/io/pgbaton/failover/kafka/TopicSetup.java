package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.topics.ReplicationFactor;
import io.pgbaton.topics.TopicCreation;
import io.pgbaton.topics.TopicRepair;
import io.pgbaton.topics.TopicSurvey;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates missing topics and adds missing partitions.
public final class TopicSetup {

    private static final Logger LOG = LoggerFactory.getLogger(TopicSetup.class);
    /// The checks are 50 ms apart.
    private static final int MAX_VISIBILITY_CHECKS = 60;

    private final Admin admin;
    private final KafkaSettings settings;

    public TopicSetup(Admin admin, KafkaSettings settings) {
        this.admin = admin;
        this.settings = settings;
    }

    /// The partition count that all topics share. Existing topics determine it, except for auto-created ones, whose
    /// count is only a broker default. Otherwise it is `preferred`.
    public int count(int preferred) throws ExecutionException, InterruptedException {
        TopicSurvey found = survey(preferred);
        Topic source = found.source();
        int shared = found.has(source) ? found.countOf(source) : preferred;
        // adding partitions moves clusters, which is safe only while the decision log is empty
        if (shared < preferred
                && isAutoCreated(source)
                && (source == Topic.HEARTBEATS || isEmpty(source, shared))
                && enlarge(source, found).isEmpty()) {
            shared = preferred;
        }
        if (shared != settings.partitions()) {
            LOG.warn(
                    "Using the topics' partition count of {}, although pgbaton.topics.partitions is {}",
                    shared,
                    settings.partitions());
        }
        return shared;
    }

    private boolean isAutoCreated(Topic topic) throws ExecutionException, InterruptedException {
        return configs(List.of(topic)).values().stream().allMatch(TopicRepair::isAutoCreated);
    }

    private boolean isEmpty(Topic topic, int partitions) throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            ends.put(new TopicPartition(topic.topicName(), partition), OffsetSpec.latest());
        }
        return admin.listOffsets(ends).all().get().values().stream().allMatch(end -> end.offset() == 0);
    }

    /// Creates missing topics, adds missing partitions and returns the result. Throws `IllegalStateException` if
    /// the heartbeats topic or the decision log is unusable.
    public TopicSurvey ensure(int shared) throws ExecutionException, InterruptedException {
        Map<Topic, String> failures = createMissing(survey(shared));
        Set<Topic> expected = EnumSet.allOf(Topic.class);
        expected.removeAll(failures.keySet());
        TopicSurvey found = awaitVisible(shared, expected);
        for (Topic topic : TopicSurvey.REQUIRED) {
            if (found.countOf(topic) != shared) {
                throw new IllegalStateException(failures.getOrDefault(
                        topic,
                        "topic " + topic.topicName() + " has " + found.countOf(topic) + " partitions instead of "
                                + shared + ": delete it, and the failover service recreates it"));
            }
        }
        return found;
    }

    /// A broker may not yet know a topic that the controller has created. Returns the last survey, even if it is
    /// incomplete.
    private TopicSurvey awaitVisible(int shared, Set<Topic> expected) throws ExecutionException, InterruptedException {
        TopicSurvey found = survey(shared);
        for (int attempt = 0; attempt < MAX_VISIBILITY_CHECKS && isIncomplete(found, expected); attempt++) {
            Thread.sleep(50);
            found = survey(shared);
        }
        return found;
    }

    private static boolean isIncomplete(TopicSurvey found, Set<Topic> expected) {
        return expected.stream().anyMatch(topic -> found.countOf(topic) < found.shared());
    }

    TopicSurvey survey(int shared) throws ExecutionException, InterruptedException {
        return TopicSurvey.of(admin, shared);
    }

    Map<Topic, Config> configs(Collection<Topic> topics) throws ExecutionException, InterruptedException {
        return TopicSurvey.configs(admin, topics);
    }

    /// Creates missing topics and adds missing partitions. Returns an error message for each topic where that
    /// failed.
    Map<Topic, String> createMissing(TopicSurvey found) throws ExecutionException, InterruptedException {
        Map<Topic, String> failures = new EnumMap<>(Topic.class);
        if (!found.missing().isEmpty()) {
            failures.putAll(create(found));
        }
        for (Topic topic : found.differing()) {
            if (found.countOf(topic) < found.shared()) {
                enlarge(topic, found).ifPresent(failure -> failures.put(topic, failure));
            }
        }
        return failures;
    }

    /// Creates the decision log first, because the other topics copy its placement.
    private Map<Topic, String> create(TopicSurvey found) throws ExecutionException, InterruptedException {
        ReplicationFactor factor = ReplicationFactor.of(admin, settings.replicationFactor());
        TopicCreation creation = new TopicCreation(admin, factor);
        TopicSurvey current = found;
        if (!found.has(Topic.DECISIONS)
                && creation.create(List.of(Topic.DECISIONS), found).isEmpty()) {
            current = awaitVisible(found.shared(), EnumSet.of(Topic.DECISIONS));
        }
        return creation.create(current.missing(), current);
    }

    /// Returns the error message if Kafka rejects the change.
    private Optional<String> enlarge(Topic topic, TopicSurvey found) throws ExecutionException, InterruptedException {
        try {
            admin.createPartitions(Map.of(topic.topicName(), NewPartitions.increaseTo(found.shared())))
                    .all()
                    .get();
            LOG.warn(
                    "Raised the partition count of topic {} from {} to {}",
                    topic.topicName(),
                    found.countOf(topic),
                    found.shared());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RetriableException) {
                throw e;
            }
            // InvalidPartitionsException: the partitions were added in the meantime
            if (!(e.getCause() instanceof InvalidPartitionsException)) {
                return Optional.of("Failed to raise the partition count of topic " + topic.topicName() + " from "
                        + found.countOf(topic) + " to " + found.shared() + ": " + KafkaErrors.describe(e));
            }
        }
        return Optional.empty();
    }
}
