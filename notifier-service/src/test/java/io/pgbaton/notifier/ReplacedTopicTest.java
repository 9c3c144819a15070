package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.TestDirectories;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// After the events topic is replaced, each event is notified once and resolves the incidents of the old log.
@RealPostgres
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("notifier")
class ReplacedTopicTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final String TOPIC = Topic.EVENTS.topicName();
    private static final String CLUSTER = "orders";

    private final KafkaBroker broker = KafkaBroker.startIn(TestDirectories.temporary("replaced-topic"));
    private final List<RunningNotifier> running = new ArrayList<>();
    private ReceivingHook hook;
    private PostgresServer postgres;
    private Path directory;
    private String group;
    private RunningNotifier notifier;
    private ClusterEvent down;

    /// Leaves an open incident whose event has an offset above zero.
    @BeforeEach
    void openIncident(PostgresServer server, @TempDir Path temporary) {
        postgres = server;
        directory = temporary;
        hook = new ReceivingHook();
        group = "test-" + UUID.randomUUID();
        postgres.execute("DROP SCHEMA IF EXISTS notifier CASCADE");
        notifier = start("first");
        down = event(EventKind.SERVER_DOWN);
        notifier.publish(event(EventKind.STANDBY_CLONE), event(EventKind.STANDBY_CLONE), down);
        awaitDelivered(3);
        awaitIncident("open");
    }

    @AfterEach
    void stopNotifiers() {
        stopAll();
        hook.close();
    }

    @AfterAll
    void stopBroker() {
        broker.close();
    }

    @Test
    void runningNotifiersResumeAfterKafkaLosesItsData() {
        start("second");

        broker.close();
        broker.start();
        KafkaTopics.createAll(broker, 3);
        notifier.publish(event(EventKind.SERVER_UP), down, event(EventKind.STANDBY_CLONE));

        awaitDelivered(5);
        awaitIncident("resolved");
    }

    @Test
    void readsLongerReplacementTopicFromBeginning() throws Exception {
        recreateTopic();
        publishLongerLog();

        awaitDelivered(23);
        awaitIncident("resolved");
    }

    @Test
    void detectsReplacementTopicAtStartup() throws Exception {
        stopAll();
        recreateTopic();
        publishLongerLog();
        start("first");

        awaitDelivered(23);
        awaitIncident("resolved");
    }

    @Test
    void detectsReplacementByOffsetWithoutStoredTopicId() throws Exception {
        stopAll();
        removeTopicIds();
        recreateTopic();
        notifier.publish(event(EventKind.SERVER_UP));
        start("first");

        awaitDelivered(4);
        awaitIncident("resolved");
    }

    @Test
    void continuesUnchangedTopicWithoutStoredTopicId() throws Exception {
        stopAll();
        removeTopicIds();
        notifier.publish(event(EventKind.SERVER_UP));
        start("first");

        awaitDelivered(4);
        awaitIncident("resolved");
        assertThat(postgres.query("SELECT generation FROM notifier.event_logs")).isEqualTo("0");
    }

    private RunningNotifier start(String instance) {
        String subscriptions = """
                subscriptions:
                  - name: orders
                    match: {clusters: orders}
                    to:
                      - webhook: %s
                        name: hook
                        secret: ${env:HOOK_SECRET}
                        allow-private: true
                """.formatted(hook.url());
        RunningNotifier started = new RunningNotifier(broker, postgres.jdbcUrl(), directory, subscriptions)
                .with("group", group)
                .with("instance", instance)
                .start();
        running.add(started);
        await().atMost(TIMEOUT).until(started::isReady);
        return started;
    }

    private void stopAll() {
        running.forEach(RunningNotifier::stop);
        running.clear();
    }

    private static ClusterEvent event(EventKind kind) {
        return Events.of(kind, CLUSTER, "details");
    }

    private void publishLongerLog() {
        ClusterEvent[] events = new ClusterEvent[20];
        for (int i = 0; i < events.length; i++) {
            events[i] = event(i == 0 ? EventKind.SERVER_UP : EventKind.STANDBY_CLONE);
        }
        notifier.publish(events);
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }

    private void recreateTopic() throws Exception {
        try (Admin admin = admin()) {
            int partitions = admin.describeTopics(List.of(TOPIC)).allTopicNames().get().values().stream()
                    .mapToInt(topic -> topic.partitions().size())
                    .sum();
            admin.deleteTopics(List.of(TOPIC)).all().get();
            await().atMost(TIMEOUT)
                    .until(() -> !admin.listTopics().names().get().contains(TOPIC));
            KafkaTopics.createAll(broker, partitions);
        }
    }

    /// Reverts the database to schema version 17 and removes the topic ID from the committed offsets.
    private void removeTopicIds() throws Exception {
        postgres.execute("DROP TABLE notifier.event_logs; ALTER TABLE notifier.silences DROP COLUMN ended_early");
        postgres.execute("DELETE FROM notifier.flyway_schema_history WHERE version IN ('18', '19')");
        try (Admin admin = admin()) {
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(admin.listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get());
            offsets.replaceAll((_, commit) -> new OffsetAndMetadata(commit.offset()));
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(() -> admin.alterConsumerGroupOffsets(group, offsets)
                            .all()
                            .get());
        }
    }

    private void awaitDelivered(int count) {
        awaitQuery("SELECT count(*) FROM notifier.deliveries WHERE state = 'delivered'", Integer.toString(count));
        assertThat(hook.ids()).hasSize(count).doesNotHaveDuplicates();
    }

    private void awaitIncident(String status) {
        awaitQuery("SELECT string_agg(status, ',') FROM notifier.incidents WHERE cluster = 'orders'", status);
    }

    private void awaitQuery(String sql, String expected) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(postgres.query(sql)).isEqualTo(expected));
    }
}
