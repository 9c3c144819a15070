package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.Topic;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StopMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the whole notifier against a real broker, database and receivers.
@RealKafka
@RealPostgres
@Tag("integration")
class NotifierTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final String cluster = "c" + UUID.randomUUID().toString().substring(0, 8);
    private final ReceivingHook hook = new ReceivingHook();
    private final ReceivingMailbox mailbox = new ReceivingMailbox();

    @TempDir
    private Path directory;

    private KafkaBroker broker;
    private PostgresServer postgres;
    private RunningNotifier notifier;

    @BeforeEach
    void startNotifier(KafkaBroker broker, PostgresServer postgres) {
        this.broker = broker;
        this.postgres = postgres;
        if (!postgres.isRunning()) {
            postgres.start();
        }
        notifier = notifier().start();
        awaitReady();
    }

    private RunningNotifier notifier() {
        return new RunningNotifier(broker, postgres.jdbcUrl(), directory, yaml("*"));
    }

    private String yaml(String events) {
        return """
                smtp: {host: 127.0.0.1, port: %d, tls: disabled, from: pgbaton@example.com}
                subscriptions:
                  - name: everything
                    match: {clusters: [%s], events: ["%s"]}
                    to:
                      - email: %s@example.com
                      - webhook: %s
                        name: hook-%s
                        secret: ${env:HOOK_SECRET}
                        allow-private: true
                """.formatted(mailbox.port(), cluster, events, cluster, hook.url(), cluster);
    }

    private void awaitReady() {
        await().atMost(TIMEOUT).until(notifier::isReady);
    }

    @AfterEach
    void stopAll() {
        notifier.close();
        hook.close();
        mailbox.close();
    }

    /// Counts deliveries in this state. Returns 0 if the table does not exist yet.
    private long logged(String state) {
        if (postgres.query("SELECT to_regclass('notifier.deliveries')").isEmpty()) {
            return 0;
        }
        return Long.parseLong(postgres.query("SELECT count(*) FROM notifier.deliveries WHERE cluster = '" + cluster
                + "' AND state = '" + state + "'"));
    }

    @Test
    void emailsPostsAndRecordsEvent() {
        notifier.publish(Events.failover(cluster));

        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(mailbox.messages()).hasSize(1);
            assertThat(hook.received()).hasSize(1);
        });
        assertThat(hook.received().getFirst().isSignedWith(ReceivingHook.SECRET))
                .isTrue();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(logged("delivered")).isEqualTo(2));
        assertThat(notifier.metric("notifier.deliveries", "target_kind", "mail", "result", "delivered"))
                .isEqualTo(1);
    }

    @Test
    void retriesWithSameDeliveryId() {
        hook.failFirst(3, 500);
        mailbox.rejectNext(2, 450);

        notifier.publish(Events.failover(cluster));

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(logged("delivered")).isEqualTo(2));
        assertThat(hook.ids()).hasSize(4).containsOnly(hook.ids().getFirst());
        assertThat(mailbox.messages()).hasSize(1);
        assertThat(postgres.query("SELECT string_agg(a.result, ',' ORDER BY number) FROM notifier.attempts a"
                        + " JOIN notifier.deliveries d ON d.id = a.delivery_id"
                        + " WHERE d.target_kind = 'webhook' AND d.cluster = '" + cluster + "'"))
                .isEqualTo("failed,failed,failed,delivered");
    }

    @Test
    void losesNothingOnRestartWhileReceiverIsDown() {
        hook.respondWith(_ -> ReceivingHook.Reply.of(503));
        notifier.publish(Events.failover(cluster), Events.of(EventKind.NODE_REJOIN, cluster, "n1 is back"));
        await().atMost(TIMEOUT)
                .until(() -> !hook.received().isEmpty() && mailbox.messages().size() == 2);
        String first = hook.ids().getFirst();

        notifier.stop();
        notifier.publish(Events.of(EventKind.STANDBY_FOLLOW, cluster, "n3 follows n2"));
        int before = hook.received().size();
        hook.respondWith(_ -> ReceivingHook.Reply.of(200));
        notifier.start();

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(logged("delivered")).isEqualTo(6));
        List<String> after = hook.ids().subList(before, hook.ids().size());
        assertThat(after).hasSize(3).doesNotHaveDuplicates();
        assertThat(after.getFirst()).isEqualTo(first);
        assertThat(mailbox.ids()).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void deliversDuringDatabaseOutageAndRecordsAfterwards() {
        postgres.stop(StopMode.IMMEDIATE);
        notifier.publish(Events.failover(cluster));

        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(mailbox.messages()).hasSize(1);
            assertThat(hook.received()).hasSize(1);
        });

        postgres.start();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(logged("delivered")).isEqualTo(2));
        assertThat(hook.received()).hasSize(1);
    }

    @Test
    void deliversWhileDatabaseHangs() {
        postgres.pause();
        try {
            notifier.publish(Events.failover(cluster));
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(mailbox.messages())
                        .filteredOn(
                                mail -> ReceivingMailbox.header(mail, "Subject").contains(cluster))
                        .hasSize(1);
                assertThat(hook.received()).hasSize(1);
            });
        } finally {
            postgres.resume();
        }
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(logged("delivered")).isEqualTo(2));
    }

    @Test
    void redeliversAfterRestartDuringDatabaseOutage() {
        hook.respondWith(_ -> ReceivingHook.Reply.of(500));
        postgres.stop(StopMode.IMMEDIATE);
        notifier.publish(Events.failover(cluster));
        await().atMost(TIMEOUT)
                .until(() -> mailbox.messages().size() == 1 && !hook.received().isEmpty());

        notifier.stop();
        hook.respondWith(_ -> ReceivingHook.Reply.of(200));
        int before = hook.received().size();
        notifier.start();

        // The email may arrive twice, with the same ID, because its delivery could not be recorded.
        await().atMost(TIMEOUT).until(() -> hook.received().size() > before);
        assertThat(hook.ids()).containsOnly(hook.ids().getFirst());
        assertThat(mailbox.ids()).containsOnly(mailbox.ids().getFirst());
        postgres.start();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(logged("delivered")).isEqualTo(2));
    }

    @Test
    void pausesConsumptionWhenMemoryIsFullDuringDatabaseOutage() {
        notifier.stop();
        notifier.with("memory-limit", "10")
                .with("retry.waits", "0s,1s,3s,3s,3s,3s,3s,3s,3s,3s,3s,3s")
                .start();
        hook.respondWith(_ -> ReceivingHook.Reply.of(500));
        postgres.stop(StopMode.IMMEDIATE);

        notifier.publish(IntStream.range(0, 40)
                .mapToObj(i -> Events.of(EventKind.SERVER_UP, cluster, "number " + i))
                .toArray(ClusterEvent[]::new));
        await().atMost(TIMEOUT).until(() -> notifier.metric("notifier.reader.holding") == 1);
        assertThat(notifier.metric("notifier.backlog", "place", "memory")).isLessThanOrEqualTo(12);

        hook.respondWith(_ -> ReceivingHook.Reply.of(200));
        postgres.start();
        await().atMost(TIMEOUT.multipliedBy(2))
                .untilAsserted(() -> assertThat(logged("delivered")).isEqualTo(80));
        assertThat(notifier.metric("notifier.reader.holding")).isZero();
        assertThat(notifier.metric("notifier.read.delay")).isPositive();
    }

    @Test
    void skipsMalformedRecordsAndDeliversUnknownEventTypes() {
        notifier.publish(cluster, "not json".getBytes(StandardCharsets.UTF_8));
        notifier.publish(cluster, "{\"id\":\"x\"}".getBytes(StandardCharsets.UTF_8));
        notifier.publish(Events.ofKind("moon_eclipsed", Severity.WARNING, cluster));

        await().atMost(TIMEOUT).until(() -> mailbox.messages().size() == 1);
        assertThat(ReceivingMailbox.header(mailbox.messages().getFirst(), "Subject"))
                .contains("moon eclipsed: something new");
        assertThat(notifier.metric("notifier.events", "result", "malformed")).isGreaterThanOrEqualTo(2);
        assertThat(notifier.isAlive()).isTrue();
    }

    @Test
    void deadLettersRejectedDeliveryAndNotifiesOtherReceivers() {
        hook.respondWith(_ -> ReceivingHook.Reply.of(422));
        notifier.publish(Events.failover(cluster));

        // One email for the failover and one for the failed webhook.
        await().atMost(TIMEOUT).until(() -> mailbox.messages().size() == 2);
        assertThat(ReceivingMailbox.header(mailbox.messages().getLast(), "Subject"))
                .contains("DELIVERY FAILED");
        assertThat(notifier.read(Topic.DEAD_LETTERS, cluster))
                .singleElement()
                .asString()
                .contains("HTTP 422", "webhook:hook-" + cluster, "failover_promote");
        assertThat(hook.received()).hasSizeGreaterThan(1);
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(logged("dead")).isEqualTo(1));
    }

    @Test
    void failingReceiversReportEachOtherOnlyOnce() {
        hook.respondWith(_ -> ReceivingHook.Reply.of(410));
        mailbox.rejectNext(1000, 550);
        notifier.publish(Events.failover(cluster));

        // Two for the failover, and one for each report to the other receiver.
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(logged("dead")).isEqualTo(4));
        await().during(Duration.ofSeconds(3)).atMost(TIMEOUT).until(() -> logged("dead") == 4);
        assertThat(notifier.read(Topic.EVENTS, cluster)).hasSize(3);
    }

    @Test
    void disablesReceiverThatRespondsGone() {
        hook.respondWith(_ -> ReceivingHook.Reply.of(410));
        notifier.publish(Events.failover(cluster));
        await().atMost(TIMEOUT).until(() -> logged("dead") == 1);

        notifier.publish(Events.of(EventKind.NODE_REJOIN, cluster, "n1 is back"));

        await().atMost(TIMEOUT).until(() -> logged("dead") == 2);
        assertThat(hook.received()).hasSize(1);
        assertThat(postgres.query(
                        "SELECT why FROM notifier.disabled_endpoints WHERE target = 'webhook:hook-" + cluster + "'"))
                .isEqualTo("HTTP 410");
    }

    @Test
    void honorsRetryAfter() {
        hook.respondWith(_ -> hook.received().size() == 1
                ? new ReceivingHook.Reply(429, Map.of("Retry-After", "3"))
                : ReceivingHook.Reply.of(200));
        long startNanos = System.nanoTime();
        notifier.publish(Events.failover(cluster), Events.of(EventKind.NODE_REJOIN, cluster, "n1 is back"));

        await().atMost(TIMEOUT).until(() -> hook.received().size() == 3);
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThanOrEqualTo(Duration.ofSeconds(3));
        assertThat(hook.ids().get(0))
                .isEqualTo(hook.ids().get(1))
                .isNotEqualTo(hook.ids().get(2));
    }

    @Test
    void notifiesFallbackAndKeepsRetrying() {
        notifier.subscribe("""
                subscriptions:
                  - name: program
                    match: {clusters: %s, events: "failover_*"}
                    to: {webhook: "%s", name: hook-%s, secret: "${env:HOOK_SECRET}", allow-private: true}
                    fallback: {after: 2, to: {email: %s@example.com}}
                smtp: {host: 127.0.0.1, port: %d, tls: disabled, from: pgbaton@example.com}
                """.formatted(cluster, hook.url(), cluster, cluster, mailbox.port()));
        notifier.stop();
        notifier.start();
        hook.failFirst(4, 500);
        notifier.publish(Events.of(EventKind.FAILOVER_STARTED, cluster, "primary n1 is lost"));

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(logged("delivered")).isEqualTo(2));
        assertThat(hook.received()).hasSize(5);
        assertThat(mailbox.messages())
                .singleElement()
                .extracting(mail -> ReceivingMailbox.header(mail, "Subject"))
                .asString()
                .contains("PRIMARY LOST");
    }

    @Test
    void consumesPartitionsAddedAtRuntime() {
        KafkaTopics.moveByAddingPartitions(broker.bootstrapServers(), cluster);
        notifier.publish(Events.failover(cluster));

        await().atMost(TIMEOUT).until(() -> mailbox.messages().size() == 1);
    }

    @Test
    void deliversClusterEventsInOrder() {
        hook.failFirst(2, 500);
        notifier.publish(IntStream.range(0, 20)
                .mapToObj(i -> Events.of(EventKind.SERVER_UP, cluster, "number <" + i + ">"))
                .toArray(ClusterEvent[]::new));

        await().atMost(TIMEOUT).until(() -> hook.received().size() == 22);
        List<ReceivingHook.Received> accepted = hook.received().subList(2, 22);
        for (int i = 0; i < accepted.size(); i++) {
            assertThat(accepted.get(i).body()).contains("number <" + i + ">");
        }
    }

    @Test
    void reloadsValidFileAndIgnoresInvalidOne() {
        notifier.subscribe("subscriptions: [{name: broken, to: nowhere}]");
        notifier.publish(Events.failover(cluster));
        await().atMost(TIMEOUT).until(() -> mailbox.messages().size() == 1);

        notifier.subscribe(yaml("node_*"));
        await().atMost(TIMEOUT).until(() -> {
            int before = mailbox.messages().size();
            notifier.publish(Events.of(EventKind.SERVER_UP, cluster, "n1 is up"));
            notifier.publish(Events.of(EventKind.NODE_REJOIN, cluster, "n1 is back"));
            await().atMost(TIMEOUT)
                    .until(() -> mailbox.messages().size() > before
                            && ReceivingMailbox.header(mailbox.messages().getLast(), "Subject")
                                    .contains("rejoin"));
            return mailbox.messages().size() == before + 1;
        });
    }
}
