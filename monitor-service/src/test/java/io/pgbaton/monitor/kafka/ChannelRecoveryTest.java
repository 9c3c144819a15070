package io.pgbaton.monitor.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.TestPublisher;
import io.pgbaton.monitor.fixture.Views;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests recovery from database and Kafka failures. Each record must be stored once, and readiness must reflect
/// whether the live state is current.
@QuarkusTest
@QuarkusTestResource(value = DedicatedKafkaAndHistory.class, restrictToAnnotatedClass = true)
@Tag("monitor")
class ChannelRecoveryTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    /// Longer than `max.poll.interval.ms` and every other timeout.
    private static final Duration OUTAGE_DURATION = Duration.ofSeconds(7);

    private static final String GROUP = "pgbaton-monitor-history-heartbeats";
    private static final int CLUSTERS = 12;

    private static final AtomicInteger TESTS = new AtomicInteger();

    /// A unique prefix for cluster names, which keeps the row counts of the tests separate.
    private final String prefix = "test" + TESTS.incrementAndGet() + "-";

    private long roundsSent;
    /// The number of heartbeats with an out-of-range value, which are still stored.
    private long outOfRangeRows;

    @TestHTTPResource("/q/health/ready")
    @SuppressWarnings("NullAway.Init")
    URI ready;

    private final HttpClient client = HttpClient.newHttpClient();

    private HttpResponse<String> readiness() {
        try {
            return client.send(HttpRequest.newBuilder(ready).build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new AssertionError("Readiness request failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    private void awaitReadiness(int status) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            HttpResponse<String> response = readiness();
            assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        });
    }

    private void sendHeartbeats(int times) {
        try (TestPublisher bus = publisher()) {
            for (int time = 0; time < times; time++) {
                roundsSent++;
                for (int cluster = 0; cluster < CLUSTERS; cluster++) {
                    bus.publish(Node.of(prefix + cluster, 2).standby(roundsSent, 1, 8_000, 7_000));
                }
            }
        }
    }

    private void awaitAllRows() {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(DedicatedKafkaAndHistory.history()
                                .query("SELECT count(*) FROM repmgr.samples WHERE cluster LIKE '" + prefix + "%'"))
                        .isEqualTo(Long.toString(roundsSent * CLUSTERS + outOfRangeRows)));
    }

    private static Set<String> members() throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            return admin.describeConsumerGroups(List.of(GROUP)).all().get().values().stream()
                    .flatMap(group -> group.members().stream())
                    .map(MemberDescription::consumerId)
                    .collect(Collectors.toSet());
        }
    }

    private static TestPublisher publisher() {
        return new TestPublisher(DedicatedKafkaAndHistory.broker().bootstrapServers());
    }

    private static KafkaConsumer<byte[], byte[]> consumer(String group) {
        return new KafkaConsumer<>(
                Map.of(
                        ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        DedicatedKafkaAndHistory.broker().bootstrapServers(),
                        ConsumerConfig.GROUP_ID_CONFIG,
                        group,
                        ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                        false,
                        ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG,
                        CooperativeStickyAssignor.class.getName()),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }

    private static Admin admin() {
        return Admin.create(
                Map.of("bootstrap.servers", DedicatedKafkaAndHistory.broker().bootstrapServers()));
    }

    @BeforeEach
    void storeFirstRows() {
        KafkaTopics.createAll(DedicatedKafkaAndHistory.broker(), 6);
        awaitReadiness(200);
        sendHeartbeats(20);

        awaitAllRows();
    }

    @Test
    void longDatabaseOutageLosesNoRowsOrGroupMembership() throws Exception {
        PostgresServer history = DedicatedKafkaAndHistory.history();
        Set<String> before = members();
        history.stop(StopMode.IMMEDIATE);
        long end = System.nanoTime() + OUTAGE_DURATION.toNanos();
        while (System.nanoTime() < end) {
            sendHeartbeats(30);
            assertThat(readiness().statusCode()).isEqualTo(200);
        }

        assertThat(readiness().body()).contains("does not answer");
        assertThat(members()).hasSize(1).isEqualTo(before);
        history.start();
        awaitAllRows();
    }

    @Test
    void poisonRecordDoesNotBlockPartition() {
        String heartbeat =
                new String(JsonCodec.write(Node.of("poisoned", 2).standby(1, 1, 8_000, 7_000)), StandardCharsets.UTF_8);
        try (TestPublisher bus = publisher()) {
            for (int cluster = 0; cluster < CLUSTERS; cluster++) {
                bus.send(Topic.HEARTBEATS, prefix + cluster, new byte[] {'{', 0, 1});
                // PostgreSQL cannot store a timestamp that far in the past.
                String impossible = heartbeat
                        .replace("poisoned", prefix + cluster)
                        .replace("\"lagMillis\":12", "\"lagMillis\":" + Long.MAX_VALUE);
                bus.send(Topic.HEARTBEATS, prefix + cluster, impossible.getBytes(StandardCharsets.UTF_8));
                outOfRangeRows++;
            }
        }
        sendHeartbeats(5);

        awaitAllRows();
        awaitReadiness(200);
    }

    @Test
    void isNotReadyDuringBrokerOutageAndRecovers() {
        DedicatedKafkaAndHistory.broker().kill();
        awaitReadiness(503);
        DedicatedKafkaAndHistory.startBroker();
        sendHeartbeats(20);

        awaitReadiness(200);
        awaitAllRows();
    }

    @Test
    void survivesRebalanceDuringBatch() {
        PostgresServer history = DedicatedKafkaAndHistory.history();
        history.pause();
        sendHeartbeats(50);
        try (KafkaConsumer<byte[], byte[]> other = consumer(GROUP)) {
            other.subscribe(List.of(Topic.HEARTBEATS.topicName()));
            await().atMost(TIMEOUT).until(() -> {
                other.poll(Duration.ofMillis(100));
                return !other.assignment().isEmpty();
            });
            sendHeartbeats(20);
            history.resume();
        }
        sendHeartbeats(20);

        awaitAllRows();
    }

    @Test
    void reportsObstacleWhileNoFailoverServiceIsConnected() {
        String obstacle = Reason.FAILOVER_SERVICE_UNAVAILABLE.name();
        try (TestPublisher bus = publisher()) {
            bus.publish(Views.steady("unserved", 1, 1));
        }
        awaitStatus("unserved", "no instance is connected to Kafka");

        try (KafkaConsumer<byte[], byte[]> service = consumer("pgbaton-failover")) {
            service.subscribe(List.of(Topic.HEARTBEATS.topicName()));
            await().atMost(TIMEOUT).pollInSameThread().untilAsserted(() -> {
                service.poll(Duration.ofMillis(100));
                assertThat(awaitStatus("unserved", "viewVersion")).doesNotContain("no instance is connected");
            });
        }
        assertThat(awaitStatus("unserved", "no instance is connected to Kafka")).contains(obstacle);
    }

    @Test
    void rereadsRecordsLostByDatabase() {
        DedicatedKafkaAndHistory.history()
                .execute(
                        "TRUNCATE repmgr.samples; DELETE FROM repmgr.positions WHERE topic LIKE 'pgbaton.heartbeats%'");
        sendHeartbeats(1);

        awaitAllRows();
    }

    @Test
    void historyAndViewsResumeAfterKafkaComesBackEmpty() {
        ClusterView restored = Views.steady("restored", 1, 1);
        ClusterEvent resent = event("resent");
        try (TestPublisher bus = publisher()) {
            bus.publish(Views.labelled(restored, Map.of()));
            bus.publish(event("first"));
            bus.publish(resent);
        }
        awaitEvents("first,resent");
        awaitStatus("restored", "\"viewVersion\":8");

        DedicatedKafkaAndHistory.restartBrokerEmpty();
        KafkaTopics.createAll(DedicatedKafkaAndHistory.broker(), 4);
        awaitStatus("restored", "Automatic failover is unavailable");
        try (TestPublisher bus = publisher()) {
            bus.publish(restored);
            bus.publish(event("second"));
            bus.publish(resent);
        }
        sendHeartbeats(3);

        awaitAllRows();
        awaitEvents("first,resent,second");
        assertThat(awaitStatus("restored", "\"viewVersion\":7")).doesNotContain("Automatic failover is unavailable");
        awaitReadiness(200);
    }

    /// The failover service enlarges a topic that Kafka auto-created with one partition. A consumer from before the
    /// data loss would ignore the added partitions, because it remembers higher leader epochs for them.
    @Test
    void readsPartitionsAddedAfterDataLoss() {
        // raises the leader epochs
        DedicatedKafkaAndHistory.broker().stop();
        DedicatedKafkaAndHistory.startBroker();
        sendHeartbeats(1);
        awaitAllRows();
        DedicatedKafkaAndHistory.restartBrokerEmpty();
        KafkaTopics.createAll(DedicatedKafkaAndHistory.broker(), 1);
        sendHeartbeats(1);
        awaitAllRows();

        KafkaTopics.moveByAddingPartitions(DedicatedKafkaAndHistory.broker().bootstrapServers(), "moved");

        try (TestPublisher bus = publisher()) {
            bus.publish(Views.steady("moved", 1, 1));
        }
        sendHeartbeats(3);

        awaitAllRows();
        awaitStatus("moved", "\"viewVersion\":7");
    }

    private static void recreateHeartbeatsTopic() throws Exception {
        try (Admin admin = admin()) {
            admin.deleteTopics(List.of(Topic.HEARTBEATS.topicName())).all().get();
            await().atMost(TIMEOUT)
                    .until(() -> !admin.listTopics().names().get().contains(Topic.HEARTBEATS.topicName()));
        }
        KafkaTopics.createAll(DedicatedKafkaAndHistory.broker(), 6);
    }

    @Test
    void storesRecreatedLongerTopicOnce() throws Exception {
        recreateHeartbeatsTopic();
        sendHeartbeats(3);
        awaitAllRows();

        recreateHeartbeatsTopic();
        sendHeartbeats(30);

        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(DedicatedKafkaAndHistory.history().query("""
                        SELECT sum(next_offset) FROM repmgr.positions WHERE topic = (
                            SELECT position_key FROM repmgr.topic_logs
                             WHERE topic = 'pgbaton.heartbeats' ORDER BY first_seen DESC LIMIT 1)
                        """))
                                .isEqualTo(Integer.toString(30 * CLUSTERS)));
        awaitAllRows();
    }

    private static ClusterEvent event(String id) {
        return Views.event("restored", id, EventKind.SERVER_DOWN, "down", Instant.now());
    }

    private static void awaitEvents(String ids) {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(DedicatedKafkaAndHistory.history().query("""
                        SELECT string_agg(event_id, ',' ORDER BY event_id) FROM repmgr.events
                         WHERE cluster = 'restored' AND event = 'server_down'
                        """))
                                .isEqualTo(ids));
    }

    private String awaitStatus(String cluster, String expected) {
        HttpRequest request = HttpRequest.newBuilder(ready.resolve("/api/v1/clusters/" + cluster))
                .build();
        return await().atMost(TIMEOUT)
                .until(
                        () -> client.send(request, HttpResponse.BodyHandlers.ofString())
                                .body(),
                        body -> body.contains(expected));
    }
}
