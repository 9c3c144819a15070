package io.pgbaton.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Topic;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TopicAuditTest {

    private static List<TopicAudit.Finding> audit(Topic topic, int replicas, Map<String, String> changed) {
        Map<String, String> settings = new ReplicationFactor(replicas).settingsOf(topic);
        settings.putAll(changed);
        return TopicAudit.of(
                topic,
                replicas,
                new Config(settings.entrySet().stream()
                        .map(setting -> new ConfigEntry(setting.getKey(), setting.getValue()))
                        .toList()));
    }

    @ParameterizedTest
    @EnumSource
    void newTopicsWithThreeReplicasAreSafeEvenWithUnlimitedRetention(Topic topic) {
        assertThat(audit(topic, 3, Map.of())).isEmpty();
        assertThat(audit(topic, 3, Map.of("retention.ms", "-1"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "DECISIONS, 1, min.insync.replicas, 2, the replication factor is 1, false",
        "DECISIONS, 2, min.insync.replicas, 1, the replication factor is 2, false",
        "DECISIONS, 3, min.insync.replicas, 1, min.insync.replicas is 1, true",
        "HEARTBEATS, 3, min.insync.replicas, 3, min.insync.replicas is 3 with 3 replicas, false",
        "EVENTS, 3, unclean.leader.election.enable, true, unclean.leader.election.enable is true, true",
        "DECISIONS, 3, retention.bytes, 1000000, retention.bytes limits the decision log, true",
        "DECISIONS, 3, retention.ms, 3600000, retention.ms is too short, true",
        "DECISIONS, 3, retention.ms, 604800000, retention.ms is too short, false",
        "EVENTS, 3, retention.ms, 86400000, retention.ms is too short, false",
        "DECISIONS, 3, cleanup.policy, compact, cleanup.policy is compact, true",
        "VIEWS, 3, cleanup.policy, delete, cleanup.policy is delete, true"
    })
    void reportsUnsafeSetting(Topic topic, int replicas, String name, String value, String text, boolean refused) {
        assertThat(audit(topic, replicas, Map.of(name, value))).singleElement().satisfies(finding -> {
            assertThat(finding.text()).startsWith(text);
            assertThat(finding.refused()).isEqualTo(refused);
        });
    }

    @Test
    void singleBrokerMustFlushDecisionsButNotHeartbeats() {
        assertThat(new ReplicationFactor(1).settingsOf(Topic.DECISIONS)).containsEntry("flush.messages", "1");
        assertThat(new ReplicationFactor(1).settingsOf(Topic.HEARTBEATS)).doesNotContainKey("flush.messages");
        assertThat(audit(Topic.DECISIONS, 1, Map.of("flush.messages", "9223372036854775807")))
                .anyMatch(finding -> finding.text().startsWith("flush.messages"));
    }
}
