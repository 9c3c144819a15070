package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.contracts.Topic;
import io.pgbaton.notifier.config.section.ConfigNode;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.KeyDefinition;
import io.pgbaton.notifier.config.section.ReceiverReader;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.util.Arrays;
import java.util.List;

/// Parses a `topic` entry under `to`.
public final class KafkaTopicReader implements ReceiverReader {

    private static final String KEY = "topic";

    @Override
    public List<KeyDefinition> keys() {
        return List.of(
                KeyDefinition.text(KEY, "Kafka topic; it must exist and the notifier must be allowed to write to it"));
    }

    @Override
    public List<NotificationReceiver> read(ConfigNode to) throws InvalidSubscriptionsException {
        String topic = to.at(KEY).text();
        if (!topic.matches("[A-Za-z0-9._-]{1,249}") || topic.matches("\\.{1,2}")) {
            throw to.at(KEY).invalid("\"" + topic + "\" is not a valid topic name: use A-Z, a-z, 0-9, ., _ and -");
        }
        if (Arrays.stream(Topic.values()).anyMatch(own -> own.topicName().equals(topic))) {
            throw to.at(KEY).invalid("\"" + topic + "\" is reserved for pgbaton and cannot be used as a receiver");
        }
        return List.of(new KafkaTopic(topic));
    }
}
