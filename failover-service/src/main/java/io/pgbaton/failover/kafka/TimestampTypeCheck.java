package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.Topic;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.record.TimestampType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ensures that the topics use `LogAppendTime`. With `CreateTime` the writer sets the timestamp, which is used to
/// detect replays and to apply revocations (rule D3). A wrong setting is reported but does not stop the service,
/// because that would end every lease.
final class TimestampTypeCheck {

    private static final Logger LOG = LoggerFactory.getLogger(TimestampTypeCheck.class);
    private static final String SETTING = TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG;
    private static final String BY_BROKER = TimestampType.LOG_APPEND_TIME.name;

    /// Topics for which Kafka rejected the change. Brokers log each rejection, so it is left to the administrator.
    private final Set<String> forbidden = new HashSet<>();

    private volatile List<String> misconfigured = List.of();

    /// The topics that had the wrong setting at the last check and could not be repaired.
    List<String> misconfigured() {
        return misconfigured;
    }

    static String problem(String topic) {
        return "Topic " + topic + " uses producer timestamps, so old records can be replayed. Run:"
                + " kafka-configs.sh --alter --topic " + topic + " --add-config " + SETTING + "=" + BY_BROKER;
    }

    void check(Admin admin, Map<Topic, Config> configs) throws InterruptedException {
        List<String> remaining = new ArrayList<>();
        for (Map.Entry<Topic, Config> each : configs.entrySet()) {
            String name = each.getKey().topicName();
            ConfigEntry set = each.getValue().get(SETTING);
            if (set != null
                    && !BY_BROKER.equals(set.value())
                    && !repair(admin, new ConfigResource(ConfigResource.Type.TOPIC, name))) {
                remaining.add(name);
            }
        }
        remaining.stream().filter(topic -> !misconfigured.contains(topic)).forEach(topic -> LOG.error(problem(topic)));
        misconfigured = remaining.stream().sorted().toList();
    }

    private boolean repair(Admin admin, ConfigResource topic) throws InterruptedException {
        if (forbidden.contains(topic.name())) {
            return false;
        }
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(SETTING, BY_BROKER), AlterConfigOp.OpType.SET);
        try {
            admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all().get();
            LOG.warn("Changed topic {}: set {} to {}", topic.name(), SETTING, BY_BROKER);
            return true;
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof RetriableException)) {
                forbidden.add(topic.name());
            }
            return false;
        }
    }
}
