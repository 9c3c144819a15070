package io.pgbaton.topics;

import io.pgbaton.contracts.Topic;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;

/// What Kafka would make of a new topic. Finding that out changes nothing.
///
/// @param settings those of pgbaton's settings that Kafka's topic policy accepts
/// @param findings the problems of the topic, with the brokers' defaults for the other settings
record TopicRehearsal(Map<String, String> settings, List<TopicAudit.Finding> findings) {

    /// Throws if Kafka does not create the topic with any of the settings.
    static TopicRehearsal of(Admin admin, Topic topic, int partitions, ReplicationFactor factor)
            throws ExecutionException, InterruptedException {
        NewTopic definition = new NewTopic(topic.topicName(), partitions, (short) factor.replicas());
        Map<String, String> wanted = new TreeMap<>(factor.settingsOf(topic));
        Map<String, String> accepted =
                accepts(admin, definition, wanted) ? wanted : acceptedPart(admin, definition, wanted);
        Config effective =
                validate(admin, definition, accepted).config(topic.topicName()).get();
        return new TopicRehearsal(accepted, TopicAudit.beforeUse(topic, factor.replicas(), effective));
    }

    /// Kafka names no setting in its response, so they are tried one by one. A policy can also require a setting,
    /// without which it accepts no other, so the search is repeated until it adds nothing.
    private static Map<String, String> acceptedPart(Admin admin, NewTopic definition, Map<String, String> wanted)
            throws ExecutionException, InterruptedException {
        Map<String, String> accepted = new TreeMap<>();
        int before;
        do {
            before = accepted.size();
            for (Map.Entry<String, String> setting : wanted.entrySet()) {
                if (accepted.putIfAbsent(setting.getKey(), setting.getValue()) == null
                        && !accepts(admin, definition, accepted)) {
                    accepted.remove(setting.getKey());
                }
            }
        } while (accepted.size() > before);
        return accepted;
    }

    private static boolean accepts(Admin admin, NewTopic definition, Map<String, String> settings)
            throws ExecutionException, InterruptedException {
        try {
            validate(admin, definition, settings).all().get();
            return true;
        } catch (ExecutionException e) {
            if (isRejectedSetting(e)) {
                return false;
            }
            throw e;
        }
    }

    static boolean isRejectedSetting(ExecutionException failure) {
        return failure.getCause() instanceof PolicyViolationException
                || failure.getCause() instanceof InvalidConfigurationException
                || failure.getCause() instanceof InvalidRequestException;
    }

    private static CreateTopicsResult validate(Admin admin, NewTopic definition, Map<String, String> settings) {
        return admin.createTopics(
                List.of(definition.configs(Map.copyOf(settings))), new CreateTopicsOptions().validateOnly(true));
    }

    List<String> refusals() {
        return findings.stream()
                .filter(TopicAudit.Finding::refused)
                .map(TopicAudit.Finding::text)
                .toList();
    }
}
