package io.pgbaton.topics;

import io.pgbaton.contracts.Topic;
import io.pgbaton.kafka.KafkaErrors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.record.TimestampType;

/// Checks whether a fleet can use a Kafka cluster that another team runs. It judges the settings that the topics will
/// have once the failover service has created or repaired what it may, and changes nothing.
public final class TopicCheck {

    private final Admin admin;
    private final TopicSurvey survey;
    private final ReplicationFactor factor;
    private final Map<TopicAudit.Finding, List<String>> topicsByFinding = new LinkedHashMap<>();

    /// Each line names the topics, the problem and the fix. The fleet must not be set up if there are `refusals`.
    public record Result(List<String> refusals, List<String> warnings) {}

    private interface Rehearsal {
        void run() throws ExecutionException, InterruptedException;
    }

    private TopicCheck(Admin admin) throws ExecutionException, InterruptedException {
        TopicSurvey found = TopicSurvey.of(admin, Topic.DEFAULT_PARTITIONS);
        this.admin = admin;
        this.survey =
                found.has(found.source()) ? new TopicSurvey(found.countOf(found.source()), found.existing()) : found;
        this.factor = ReplicationFactor.of(admin, OptionalInt.empty());
    }

    /// Throws if Kafka is unavailable, or does not let the client describe the topics.
    public static Result run(Admin admin) throws ExecutionException, InterruptedException {
        TopicCheck check = new TopicCheck(admin);
        Map<Topic, Config> configs =
                TopicSurvey.configs(admin, check.survey.existing().keySet());
        for (Topic topic : Topic.values()) {
            Config config = configs.get(topic);
            for (TopicAudit.Finding finding :
                    config == null ? check.ofMissing(topic) : check.ofExisting(topic, config)) {
                check.topicsByFinding
                        .computeIfAbsent(finding, _ -> new ArrayList<>())
                        .add(topic.topicName());
            }
        }
        return new Result(check.lines(true), check.lines(false));
    }

    private List<String> lines(boolean refused) {
        return topicsByFinding.entrySet().stream()
                .filter(each -> each.getKey().refused() == refused)
                .map(each -> String.join(", ", each.getValue()) + ": "
                        + each.getKey().text() + ".")
                .toList();
    }

    private List<TopicAudit.Finding> ofMissing(Topic topic) throws ExecutionException, InterruptedException {
        try {
            return TopicRehearsal.of(admin, topic, survey.shared(), factor).findings();
        } catch (ExecutionException e) {
            requireFinal(e);
            String settings = new TreeMap<>(factor.settingsOf(topic))
                    .entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
            return List.of(new TopicAudit.Finding(
                    "the topic is missing, and Kafka refuses to create it (" + KafkaErrors.describe(e)
                            + "). Create it with " + survey.shared() + " partitions, replication factor "
                            + factor.replicas() + " and " + settings,
                    true));
        }
    }

    private List<TopicAudit.Finding> ofExisting(Topic topic, Config config)
            throws ExecutionException, InterruptedException {
        List<TopicAudit.Finding> findings =
                TopicAudit.beforeUse(topic, survey.replicasOf(topic), repaired(topic, config));
        Map<String, NewPartitions> more = Map.of(topic.topicName(), NewPartitions.increaseTo(survey.shared()));
        if (survey.countOf(topic) != survey.shared()
                && !isAllowed(() -> admin.createPartitions(more, new CreatePartitionsOptions().validateOnly(true))
                        .all()
                        .get())) {
            findings.add(new TopicAudit.Finding(
                    "the partition count is " + survey.countOf(topic)
                            + ", but all topics must have the same. Create the topic again with " + survey.shared()
                            + " partitions",
                    true));
        }
        return findings;
    }

    /// The failover service configures an auto-created topic, and corrects the timestamps of every topic.
    private Config repaired(Topic topic, Config config) throws ExecutionException, InterruptedException {
        Map<String, ConfigEntry> entries = new HashMap<>();
        config.entries().forEach(entry -> entries.put(entry.name(), entry));
        List<Map<String, String>> repairs = List.of(
                TopicRepair.isAutoCreated(config) ? TopicRepair.missingSettings(topic, config, factor) : Map.of(),
                Map.of(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG, TimestampType.LOG_APPEND_TIME.name));
        for (Map<String, String> repair : repairs) {
            if (!repair.isEmpty()
                    && isAllowed(() ->
                            TopicRepair.alter(admin, topic, repair, new AlterConfigsOptions().validateOnly(true)))) {
                repair.forEach((name, value) -> entries.put(name, new ConfigEntry(name, value)));
            }
        }
        return new Config(entries.values());
    }

    private static boolean isAllowed(Rehearsal change) throws ExecutionException, InterruptedException {
        try {
            change.run();
            return true;
        } catch (ExecutionException e) {
            requireFinal(e);
            return false;
        }
    }

    private static void requireFinal(ExecutionException failure) throws ExecutionException {
        if (failure.getCause() instanceof RetriableException) {
            throw failure;
        }
    }
}
