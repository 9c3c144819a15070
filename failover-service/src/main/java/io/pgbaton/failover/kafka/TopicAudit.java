package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.TopicConfig;

/// Finds topic settings that work but can lose records, or stop writes when one broker fails.
final class TopicAudit {

    private TopicAudit() {}

    /// The findings by topic name. Safe topics are omitted.
    static Map<String, List<String>> of(TopicSurvey survey, Map<Topic, Config> configs) {
        Map<String, List<String>> unsafe = new TreeMap<>();
        configs.forEach((topic, config) -> unsafe.put(topic.topicName(), of(topic, survey.replicasOf(topic), config)));
        unsafe.values().removeIf(List::isEmpty);
        return unsafe;
    }

    static List<String> of(Topic topic, int replicas, Config config) {
        List<String> findings = new ArrayList<>();
        long minInSync = number(config, TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG).orElse(1L);
        if (replicas < ReplicationFactor.SAFE) {
            findings.add("the replication factor is " + replicas
                    + ", so the loss of one broker can stop failovers or lose records. Use 3 replicas on 3 brokers");
        } else if (minInSync < ReplicationFactor.SAFE_IN_SYNC) {
            findings.add("min.insync.replicas is " + minInSync
                    + ", so the loss of one broker can lose acknowledged records. Set it to 2");
        }
        if (replicas == 1
                && topic.needsFlush()
                && number(config, TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG).orElse(1L) > 1) {
            findings.add(
                    "flush.messages is not 1, so a power failure of the only broker can lose acknowledged records. Set it to 1");
        }
        if (replicas > 1 && minInSync >= replicas) {
            findings.add("min.insync.replicas is " + minInSync + " with " + replicas
                    + " replicas, so writes stop while one broker is down. Keep it below the replication factor");
        }
        if (value(config, TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG)
                .filter(Boolean::parseBoolean)
                .isPresent()) {
            findings.add("unclean.leader.election.enable is true, so a leader election can lose acknowledged records."
                    + " Set it to false");
        }
        String policy = topic.settings().get(TopicConfig.CLEANUP_POLICY_CONFIG);
        value(config, TopicConfig.CLEANUP_POLICY_CONFIG)
                .filter(actual -> !actual.equals(policy))
                .ifPresent(actual -> findings.add("cleanup.policy is " + actual
                        + ", so Kafka removes records that are still needed. Set it to " + policy));
        if (hasShortRetention(topic, config)) {
            findings.add("retention.ms is too short, so Kafka removes records that are still needed. Set it to "
                    + topic.settings().get(TopicConfig.RETENTION_MS_CONFIG));
        }
        if (topic == Topic.DECISIONS
                && number(config, TopicConfig.RETENTION_BYTES_CONFIG).orElse(-1L) >= 0) {
            findings.add("retention.bytes limits the decision log, so Kafka can remove current views. Set it to -1");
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
