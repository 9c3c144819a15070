package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.KafkaProbe.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Topic;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.failover.run.DecisionLoop;
import io.pgbaton.failover.run.Meters;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.TestDirectories;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A topic is deleted, and then a primary fails.
@Tag("failover")
class LostTopicTest {

    private static final int PARTITIONS = 2;

    /// Not the shared broker, because one test restarts it.
    @SuppressWarnings("NullAway.Init")
    private static KafkaBroker broker;

    private final KafkaSettings settings;
    private final FailoverThread service;
    private final KafkaProbe probe;

    LostTopicTest() {
        this.settings = InstanceMain.settings(broker, PARTITIONS);
        this.service = InstanceMain.service(settings, InstanceMain.WITHOUT_HOLD, Meters.NONE);
        this.probe = new KafkaProbe(settings);
    }

    @BeforeAll
    static void startBroker() {
        broker = KafkaBroker.startIn(TestDirectories.temporary("lost-topic"));
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    @BeforeEach
    void start() {
        service.start();
        until(service::isReady);
        probe.start();
    }

    @AfterEach
    void stop() throws ExecutionException, InterruptedException {
        probe.close();
        service.close();
        WithoutTopics.deleteTopics(broker);
    }

    /// Node 1 is primary, 2 and 3 are electable standbys; 2 is ahead.
    private List<ScriptedAgent> threeNodes() {
        List<ScriptedAgent> agents = probe.nodes(3);
        agents.get(1).lsn += 4096;
        // the standbys' copies are the only record of this position once the heartbeats are gone
        agents.stream().skip(1).forEach(standby -> standby.storePositionOf(agents.getFirst()));
        return agents;
    }

    private static Optional<Uuid> idOf(Topic topic, Admin admin) throws ExecutionException, InterruptedException {
        return Optional.ofNullable(admin.listTopics().namesToListings().get().get(topic.topicName()))
                .map(TopicListing::topicId);
    }

    /// Deletes `topic` and returns a check for whether it has been recreated.
    private static Callable<Boolean> delete(Topic topic, Admin admin) throws ExecutionException, InterruptedException {
        Uuid before = idOf(topic, admin).orElseThrow();
        admin.deleteTopics(List.of(topic.topicName())).all().get();
        return () -> idOf(topic, admin).filter(now -> !now.equals(before)).isPresent();
    }

    @ParameterizedTest
    @EnumSource
    void failsOverAndRecreatesTopic(Topic topic) throws ExecutionException, InterruptedException {
        List<ScriptedAgent> agents = threeNodes();
        try (Admin admin = Admin.create(settings.admin())) {
            Callable<Boolean> isRecreated = delete(topic, admin);
            agents.get(0).crash();

            until(() -> probe.isSteady(2));
            until(isRecreated);
            until(() -> probe.hasEvent("failover_promote"));
            until(service::isReady);
            assertThat(probe.events.stream()
                            .filter(event -> event.subject().kind().equals("failover_promote"))
                            .map(event -> event.id())
                            .distinct())
                    .hasSize(1);
        }
    }

    /// A service that starts later must find every view, including those of idle clusters.
    @ParameterizedTest
    @EnumSource(names = {"DECISIONS", "VIEWS"})
    void rewritesViewsWhenTheirTopicIsLost(Topic topic) throws ExecutionException, InterruptedException {
        threeNodes();
        try (Admin admin = Admin.create(settings.admin())) {
            until(delete(topic, admin));
        }
        Map<String, Object> fromTheBeginning = settings.consumer();
        fromTheBeginning.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        fromTheBeginning.put(ConsumerConfig.GROUP_ID_CONFIG, "view-reader-" + topic);
        try (KafkaConsumer<String, byte[]> reader =
                new KafkaConsumer<>(fromTheBeginning, new StringDeserializer(), new ByteArrayDeserializer())) {
            reader.subscribe(List.of(topic.topicName()));
            List<String> read = new ArrayList<>();
            until(() -> {
                reader.poll(Duration.ofMillis(100))
                        .forEach(record -> read.add(record.key() + new String(record.value(), StandardCharsets.UTF_8)));
                return read.stream()
                        .anyMatch(each -> each.startsWith(probe.cluster.name()) && each.contains("\"steady\""));
            });
        }
    }

    @Test
    void rewritesViewsAndFailsOverAfterKafkaReturnsEmpty() {
        List<ScriptedAgent> agents = threeNodes();
        DecisionLoop before = service.fleet().orElseThrow();
        probe.close();
        broker.close();
        broker.start();
        until(() -> !before.equals(service.fleet().orElseThrow()) && service.isReady());

        try (KafkaProbe reconnected = new KafkaProbe(settings, probe.cluster)) {
            reconnected.agents.addAll(agents);
            reconnected.start();
            until(() -> reconnected.isSteady(1, 3));
            agents.get(0).crash();
            until(() -> reconnected.isSteady(2));
            until(() -> reconnected.hasEvent("failover_promote"));
        }
        assertThat(service.awaitingRestore()).isZero();
    }

    /// A service that cannot make decisions must not report that it is ready.
    @Test
    void reportsPartitionCountMismatch() throws ExecutionException, InterruptedException {
        assertThat(service.kafkaStatus().problems()).isEmpty();
        try (Admin admin = Admin.create(settings.admin())) {
            admin.createPartitions(Map.of(Topic.HEARTBEATS.topicName(), NewPartitions.increaseTo(PARTITIONS + 1)))
                    .all()
                    .get();
        }

        until(() -> !service.isReady());
        until(() -> !service.kafkaStatus().problems().isEmpty());
        assertThat(service.kafkaStatus().stopsDecisions()).isTrue();
        assertThat(service.kafkaStatus().problems().getFirst())
                .contains("pgbaton.heartbeats has 3 partitions, which differs from the other topics");
    }
}
