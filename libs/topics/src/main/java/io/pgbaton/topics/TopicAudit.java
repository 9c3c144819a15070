package io.pgbaton.topics;

import io.pgbaton.contracts.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.TopicConfig;

/// Finds topic settings that work but can lose records, or stop writes when one broker fails.
public final class TopicAudit {

    /// A view is rewritten once a day, and must not expire before that.
    private static final Duration MIN_DECISION_RETENTION = Duration.ofDays(2);

    private TopicAudit() {}

    /// A problem and its fix. pgbaton creates no topic and sets up no fleet with a problem that is `refused`.
    record Finding(String text, boolean refused) {}

    /// The findings by topic name. Safe topics are omitted.
    public static Map<String, List<String>> of(TopicSurvey survey, Map<Topic, Config> configs) {
        Map<String, List<String>> unsafe = new TreeMap<>();
        configs.forEach((topic, config) -> unsafe.put(
                topic.topicName(),
                of(topic, survey.replicasOf(topic), config).stream()
                        .map(Finding::text)
                        .toList()));
        unsafe.values().removeIf(List::isEmpty);
        return unsafe;
    }

    /// Also checks the timestamps, which a running service reports separately.
    static List<Finding> beforeUse(Topic topic, int replicas, Config config) {
        List<Finding> findings = of(topic, replicas, config);
        String wanted = topic.settings().get(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG);
        value(config, TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG)
                .filter(actual -> !actual.equals(wanted))
                .ifPresent(actual -> findings.add(new Finding(
                        "message.timestamp.type is " + actual + ", so old records can be replayed. Set it to " + wanted,
                        true)));
        return findings;
    }

    static List<Finding> of(Topic topic, int replicas, Config config) {
        List<Finding> findings = new ArrayList<>();
        long minInSync = number(config, TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG).orElse(1L);
        if (replicas < ReplicationFactor.SAFE) {
            findings.add(new Finding(
                    "the replication factor is " + replicas
                            + ", so the loss of one broker can stop failovers or lose records. Use 3 replicas on 3 brokers",
                    false));
        } else if (minInSync < ReplicationFactor.SAFE_IN_SYNC) {
            findings.add(new Finding(
                    "min.insync.replicas is " + minInSync
                            + ", so the loss of one broker can lose acknowledged records. Set it to 2",
                    true));
        }
        if (replicas == 1
                && topic.needsFlush()
                && number(config, TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG).orElse(1L) > 1) {
            findings.add(new Finding(
                    "flush.messages is not 1, so a power failure of the only broker can lose acknowledged records. Set it to 1",
                    false));
        }
        if (replicas > 1 && minInSync >= replicas) {
            findings.add(new Finding(
                    "min.insync.replicas is " + minInSync + " with " + replicas
                            + " replicas, so writes stop while one broker is down. Keep it below the replication factor",
                    false));
        }
        if (value(config, TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG)
                .filter(Boolean::parseBoolean)
                .isPresent()) {
            findings.add(new Finding(
                    "unclean.leader.election.enable is true, so a leader election can lose acknowledged records."
                            + " Set it to false",
                    true));
        }
        findings.addAll(ofRemoval(topic, config));
        return findings;
    }

    private static List<Finding> ofRemoval(Topic topic, Config config) {
        List<Finding> findings = new ArrayList<>();
        String policy = topic.settings().get(TopicConfig.CLEANUP_POLICY_CONFIG);
        value(config, TopicConfig.CLEANUP_POLICY_CONFIG)
                .filter(actual -> !actual.equals(policy))
                .ifPresent(actual -> findings.add(new Finding(
                        "cleanup.policy is " + actual + ", so Kafka removes records that are still needed. Set it to "
                                + policy,
                        true)));
        if (hasShortRetention(topic, config)) {
            findings.add(new Finding(
                    "retention.ms is too short, so Kafka removes records that are still needed. Set it to "
                            + topic.settings().get(TopicConfig.RETENTION_MS_CONFIG),
                    topic == Topic.DECISIONS
                            && number(config, TopicConfig.RETENTION_MS_CONFIG).orElseThrow()
                                    < MIN_DECISION_RETENTION.toMillis()));
        }
        if (topic == Topic.DECISIONS
                && number(config, TopicConfig.RETENTION_BYTES_CONFIG).orElse(-1L) >= 0) {
            findings.add(new Finding(
                    "retention.bytes limits the decision log, so Kafka can remove current views. Set it to -1", true));
        }
        return findings;
    }

    /// Whether Kafka removes records of `topic` earlier than [Topic#settings] specifies.
    static boolean hasShortRetention(Topic topic, Config config) {
        String wanted = topic.settings().get(TopicConfig.RETENTION_MS_CONFIG);
        long actual = number(config, TopicConfig.RETENTION_MS_CONFIG).orElse(-1L);
        return wanted != null && actual >= 0 && actual < Long.parseLong(wanted);
    }

    private static Optional<Long> number(Config config, String name) {
        return value(config, name).map(Long::valueOf);
    }

    private static Optional<String> value(Config config, String name) {
        return Optional.ofNullable(config.get(name)).map(ConfigEntry::value).map(String::strip);
    }
}
