package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.KafkaProbe.until;
import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.fleet.kafka.SecuredKafka;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaSecurity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the service with TLS, SASL and the ACLs that docs/installation/kafka.md lists for it.
@Tag("features")
class KafkaSaslTest {

    private static final String TIMESTAMP_TYPE = "message.timestamp.type";
    private static final String USER = "failover";

    @Test
    void authenticatedServiceCreatesTopicsAndMakesDecisions(@TempDir Path directory) throws Exception {
        try (SecuredKafka kafka = SecuredKafka.startIn(directory, USER)) {
            kafka.grant(USER, ResourceType.TOPIC, "pgbaton.*", READ, WRITE, CREATE, ALTER, DESCRIBE_CONFIGS);
            kafka.grant(USER, ResourceType.GROUP, "pgbaton-failover", READ);
            kafka.grant(USER, ResourceType.TRANSACTIONAL_ID, "pgbaton-failover-*", WRITE);
            kafka.grant(USER, ResourceType.CLUSTER, "kafka-cluster", DESCRIBE_CONFIGS);
            KafkaSecurity security = KafkaSecurity.of(kafka.login(USER, SecuredKafka.PASSWORD), "");
            FailoverThread service =
                    InstanceMain.service(new KafkaSettings(new KafkaEndpoint(kafka.bootstrapServers(), security), 2));
            try (KafkaProbe probe = new KafkaProbe(InstanceMain.settings(kafka.broker(), 2))) {
                service.start();
                await().atMost(Duration.ofSeconds(90)).until(service::isReady);
                probe.start();
                probe.agent(1);
                probe.submit(probe.wish(new Request.RegisterPrimary(new NodeId(1))));

                until(() -> probe.isSteady(1) && !probe.events.isEmpty());
                assertThat(service.kafkaStatus().problems()).isEmpty();

                assertProducerTimestampsAreFixedOrReported(kafka, service);
            } finally {
                service.close();
            }
        }
    }

    private static void assertProducerTimestampsAreFixedOrReported(SecuredKafka kafka, FailoverThread service)
            throws Exception {
        ConfigResource allowed = new ConfigResource(ConfigResource.Type.TOPIC, Topic.REQUESTS.topicName());
        ConfigResource forbidden = new ConfigResource(ConfigResource.Type.TOPIC, Topic.HEARTBEATS.topicName());
        kafka.grant(USER, ResourceType.TOPIC, allowed.name(), AclOperation.ALTER_CONFIGS);
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", (Object) kafka.broker().bootstrapServers()))) {
            admin.incrementalAlterConfigs(
                            Map.of(allowed, timestampType("CreateTime"), forbidden, timestampType("CreateTime")))
                    .all()
                    .get();
            until(() -> !service.kafkaStatus().problems().isEmpty());
            until(() -> admin.describeConfigs(List.of(allowed)).all().get().values().stream()
                    .allMatch(set -> set.get(TIMESTAMP_TYPE).value().equals("LogAppendTime")));

            assertThat(service.kafkaStatus().problems())
                    .singleElement()
                    .asString()
                    .endsWith("--topic pgbaton.heartbeats --add-config message.timestamp.type=LogAppendTime");
            assertThat(service.isReady())
                    .as("the finding does not affect readiness")
                    .isTrue();

            admin.incrementalAlterConfigs(Map.of(forbidden, timestampType("LogAppendTime")))
                    .all()
                    .get();
            until(() -> service.kafkaStatus().problems().isEmpty());
        }
    }

    private static List<AlterConfigOp> timestampType(String value) {
        return List.of(new AlterConfigOp(new ConfigEntry(TIMESTAMP_TYPE, value), AlterConfigOp.OpType.SET));
    }
}
