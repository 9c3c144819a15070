package io.pgbaton.failover.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.Topic;
import io.pgbaton.fleet.kafka.BrokerSettings;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.RestrictiveTopicPolicy;
import io.pgbaton.fleet.kafka.SecuredKafka;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KafkaSecurity;
import io.pgbaton.topics.TopicCheck;
import io.pgbaton.topics.TopicSurvey;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A Kafka that another team runs: `init` must predict what the service then does.
@Tag("failover")
class ForeignTopicsTest {

    private static final String POLICY = "create.topic.policy.class.name";

    @TempDir
    Path directory;

    private KafkaBroker start(Map<String, String> settings) {
        BrokerSettings plain = BrokerSettings.single(directory, FreePort.next(), FreePort.next());
        KafkaBroker broker = new KafkaBroker(new BrokerSettings(directory, plain.self(), plain.all(), settings));
        broker.start();
        return broker;
    }

    @Test
    void settingsThatThePolicyRejectsAreOmitted() throws Exception {
        try (KafkaBroker broker = start(Map.of(POLICY, RestrictiveTopicPolicy.class.getName()));
                Admin admin = Admin.create(InstanceMain.settings(broker, 2).admin())) {
            TopicCheck.Result predicted = TopicCheck.run(admin);
            assertThat(predicted.refusals()).isEmpty();
            assertThat(predicted.warnings())
                    .anyMatch(line -> line.startsWith("pgbaton.decisions: retention.ms is too short"));
            assertThat(admin.listTopics().names().get()).isEmpty();

            assertThat(new TopicSetup(admin, InstanceMain.settings(broker, 2))
                            .ensure(2)
                            .missing())
                    .isEmpty();
            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(TopicSurvey.configs(admin, List.of(Topic.VIEWS))
                                    .values())
                            .map(config -> config.get("cleanup.policy").value())
                            .containsExactly("compact"));
        }
    }

    @Test
    void unsafeDefaultThatThePolicyEnforcesIsRefused() throws Exception {
        try (KafkaBroker broker = start(Map.of(
                        POLICY, RestrictiveTopicPolicy.class.getName(), "unclean.leader.election.enable", "true"));
                Admin admin = Admin.create(InstanceMain.settings(broker, 2).admin())) {
            assertThat(TopicCheck.run(admin).refusals())
                    .singleElement()
                    .asString()
                    .contains("pgbaton.decisions", "unclean.leader.election.enable is true");
            assertThatThrownBy(() -> new TopicSetup(admin, InstanceMain.settings(broker, 2)).ensure(2))
                    .hasMessageContaining("unclean.leader.election.enable is true");
            assertThat(admin.listTopics().names().get()).isEmpty();
        }
    }

    @Test
    void topicsCreatedInAdvanceNeedNoPermissionToChangeThem() throws Exception {
        try (SecuredKafka kafka = SecuredKafka.startIn(directory, "dba");
                Admin team =
                        Admin.create(InstanceMain.settings(kafka.broker(), 2).admin())) {
            kafka.grant(
                    "dba",
                    ResourceType.TOPIC,
                    "pgbaton.*",
                    AclOperation.READ,
                    AclOperation.WRITE,
                    AclOperation.DESCRIBE_CONFIGS);
            KafkaSettings settings = new KafkaSettings(
                    new KafkaEndpoint(
                            kafka.bootstrapServers(), KafkaSecurity.of(kafka.login("dba", SecuredKafka.PASSWORD), "")),
                    Topic.DEFAULT_PARTITIONS);
            try (Admin admin = Admin.create(settings.admin())) {
                create(team, Topic.DECISIONS, 3, Topic.DECISIONS.settings());
                create(team, Topic.HEARTBEATS, 3, Topic.HEARTBEATS.settings());
                create(team, Topic.EVENTS, 2, Topic.EVENTS.settings());
                create(team, Topic.VIEWS, 3, Map.of());
                awaitRefusals(
                        admin,
                        "pgbaton.events: the partition count is 2",
                        "pgbaton.views: cleanup.policy is delete",
                        "pgbaton.views: message.timestamp.type is CreateTime",
                        "pgbaton.requests: the topic is missing",
                        "pgbaton.dead-letters: the topic is missing");

                kafka.grant("dba", ResourceType.TOPIC, Topic.VIEWS.topicName(), AclOperation.ALTER_CONFIGS);
                team.createPartitions(Map.of(Topic.EVENTS.topicName(), NewPartitions.increaseTo(3)))
                        .all()
                        .get();
                create(team, Topic.REQUESTS, 3, Topic.REQUESTS.settings());
                create(team, Topic.DEAD_LETTERS, 3, Topic.DEAD_LETTERS.settings());
                awaitRefusals(admin);

                TopicSetup setup = new TopicSetup(admin, settings);
                assertThat(setup.ensure(setup.count(settings.partitions())).shared())
                        .isEqualTo(3);
            }
        }
    }

    private static void create(Admin admin, Topic topic, int partitions, Map<String, String> settings)
            throws Exception {
        admin.createTopics(List.of(new NewTopic(topic.topicName(), partitions, (short) 1).configs(settings)))
                .all()
                .get();
    }

    private static void awaitRefusals(Admin admin, String... starts) {
        await().atMost(KafkaProbe.AWAIT_TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(TopicCheck.run(admin).refusals())
                        .zipSatisfy(
                                List.of(starts),
                                (line, start) -> assertThat(line).startsWith(start)));
    }
}
