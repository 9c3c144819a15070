package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.KafkaProbe.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.Topic;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.fleet.kafka.BrokerSettings;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.kafka.Producers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three brokers that auto-create topics with one partition and one replica, as Kafka does by default.
@Tag("failover")
class AutoCreationTest {

    private static final int PARTITIONS = 2;
    private static final Map<String, String> STOCK =
            Map.of("auto.create.topics.enable", "true", "default.replication.factor", "1", "min.insync.replicas", "1");

    private final List<KafkaBroker> brokers = new ArrayList<>();

    @AfterEach
    void stop() {
        brokers.forEach(KafkaBroker::close);
    }

    @Test
    void topicsEndUpSafeInAnyStartOrder(@TempDir Path directory) throws ExecutionException, InterruptedException {
        List<BrokerSettings.Address> all = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> new BrokerSettings.Address(id, "127.0.0.1", FreePort.next(), FreePort.next()))
                .toList();
        all.forEach(self ->
                brokers.add(new KafkaBroker(new BrokerSettings(directory.resolve("b" + self.id()), self, all, STOCK))));
        // the controller quorum needs two brokers, so neither start returns without the other
        Thread second = Thread.ofPlatform().start(brokers.get(1)::start);
        brokers.getFirst().start();
        second.join();
        KafkaSettings settings = InstanceMain.settings(brokers.getFirst(), PARTITIONS);

        try (Admin admin = Admin.create(settings.admin());
                FailoverThread service = InstanceMain.service(settings)) {
            try (KafkaProducer<byte[], byte[]> current = Producers.create(settings.producer());
                    KafkaProducer<byte[], byte[]> older = new KafkaProducer<>(settings.producer())) {
                assertThatThrownBy(() -> current.partitionsFor(Topic.EVENTS.topicName()))
                        .isInstanceOf(TimeoutException.class);
                for (Topic topic : List.of(Topic.HEARTBEATS, Topic.DECISIONS)) {
                    eventually(() ->
                            assertThat(older.partitionsFor(topic.topicName())).hasSize(1));
                }
                eventually(() -> assertThat(current.partitionsFor(Topic.HEARTBEATS.topicName()))
                        .hasSize(1));
                assertThatThrownBy(() -> current.partitionsFor(Topic.EVENTS.topicName()))
                        .isInstanceOf(TimeoutException.class);
            }

            // the third broker has never run, and topics are not created with two replicas
            TopicSetup setup = new TopicSetup(admin, settings);
            eventually(() -> assertThat(setup.count(PARTITIONS)).isEqualTo(PARTITIONS));
            eventually(() -> assertThat(setup.ensure(PARTITIONS).existing())
                    .containsOnlyKeys(Topic.HEARTBEATS, Topic.DECISIONS));

            brokers.getLast().start();
            service.start();
            for (Topic topic : Topic.values()) {
                eventually(() -> assertSafe(admin, topic));
            }
            until(service::isReady);
            until(() -> service.kafkaStatus().unsafe().isEmpty());
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(KafkaProbe.AWAIT_TIMEOUT).ignoreExceptions().untilAsserted(assertion);
    }

    private static void assertSafe(Admin admin, Topic topic) throws ExecutionException, InterruptedException {
        TopicDescription description = Objects.requireNonNull(admin.describeTopics(List.of(topic.topicName()))
                .allTopicNames()
                .get()
                .get(topic.topicName()));
        assertThat(description.partitions())
                .hasSize(PARTITIONS)
                .allSatisfy(partition -> assertThat(partition.replicas()).hasSize(3));
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.topicName());
        Config config = Objects.requireNonNull(
                admin.describeConfigs(List.of(resource)).all().get().get(resource));
        assertThat(config.entries())
                .filteredOn(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .map(entry -> entry.name() + "=" + entry.value())
                .contains("min.insync.replicas=2")
                .containsAll(topic.settings().entrySet().stream()
                        .map(setting -> setting.getKey() + "=" + setting.getValue())
                        .toList());
    }
}
