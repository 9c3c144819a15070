package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.Topic;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/// Tests the whole notifier against a real broker, database and receivers.
@Tag("notifier")
class NotifierTest extends NotifierTestBase {

    @ConcurrentTest
    @Tag("features")
    void emailsPostsAndRecordsEvent() {
        start();
        notifier.publish(Events.failover(cluster));

        awaitMails(1);
        awaitPosts(1);
        assertThat(hook.received().getFirst().isSignedWith(ReceivingHook.SECRET))
                .isTrue();
        awaitLogged(2, "state = 'delivered'");
        assertThat(notifier.metric("notifier.deliveries", "target_kind", "mail", "result", "delivered"))
                .isEqualTo(1);
    }

    @ConcurrentTest
    void retriesWithSameDeliveryId() {
        start();
        hook.failFirst(3, 500);
        mailbox.rejectNext(2, 450);

        notifier.publish(Events.failover(cluster));

        awaitLogged(2, "state = 'delivered'");
        assertThat(hook.ids()).hasSize(4).containsOnly(hook.ids().getFirst());
        assertThat(mailbox.messages()).hasSize(1);
        assertThat(query("SELECT string_agg(a.result, ',' ORDER BY number) FROM notifier.attempts a"
                        + " JOIN notifier.deliveries d ON d.id = a.delivery_id"
                        + " WHERE d.target_kind = 'webhook'"))
                .isEqualTo("failed,failed,failed,delivered");
    }

    @ConcurrentTest
    void losesNothingOnRestartWhileReceiverIsDown() {
        start();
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

        awaitLogged(6, "state = 'delivered'");
        List<String> after = hook.ids().subList(before, hook.ids().size());
        assertThat(after).hasSize(3).doesNotHaveDuplicates();
        assertThat(after.getFirst()).isEqualTo(first);
        assertThat(mailbox.ids()).hasSize(3).doesNotHaveDuplicates();
    }

    @ConcurrentTest
    void skipsMalformedRecordsAndDeliversUnknownEventTypes() {
        start();
        notifier.publish(cluster, "not json".getBytes(StandardCharsets.UTF_8));
        notifier.publish(cluster, "{\"id\":\"x\"}".getBytes(StandardCharsets.UTF_8));
        notifier.publish(Events.ofKind("moon_eclipsed", Severity.WARNING, cluster));

        awaitMails(1);
        assertThat(subjects().getFirst()).contains("moon eclipsed: something new");
        assertThat(notifier.metric("notifier.events", "result", "malformed")).isGreaterThanOrEqualTo(2);
        assertThat(notifier.isAlive()).isTrue();
    }

    @ConcurrentTest
    void deadLettersRejectedDeliveryAndNotifiesOtherReceivers() {
        notifier.with("retry.waits", "0s,300ms,8s");
        start();
        hook.respondWith(_ -> ReceivingHook.Reply.of(422));
        notifier.publish(Events.failover(cluster));

        // One email for the failover and one for the failed webhook.
        awaitMails(2);
        assertThat(subjects().getLast()).contains("DELIVERY FAILED");
        assertThat(notifier.read(Topic.DEAD_LETTERS, cluster))
                .singleElement()
                .asString()
                .contains("HTTP 422", "webhook:hook", "failover_promote");
        assertThat(hook.received()).hasSizeGreaterThan(1);
        awaitLogged(1, "state = 'dead'");
    }

    @ConcurrentTest
    void failingReceiversReportEachOtherOnlyOnce() {
        start();
        hook.respondWith(_ -> ReceivingHook.Reply.of(410));
        mailbox.rejectNext(1000, 550);
        notifier.publish(Events.failover(cluster));

        // Two for the failover, and one for each report to the other receiver.
        awaitLogged(4, "state = 'dead'");
        await().during(Duration.ofSeconds(3))
                .atMost(TIMEOUT)
                .until(() -> query("SELECT count(*) FROM notifier.deliveries").equals("4"));
        assertThat(notifier.read(Topic.EVENTS, cluster)).hasSize(3);
    }

    @ConcurrentTest
    void disablesReceiverThatRespondsGone() {
        start();
        hook.respondWith(_ -> ReceivingHook.Reply.of(410));
        notifier.publish(Events.failover(cluster));
        awaitLogged(1, "state = 'dead'");

        notifier.publish(Events.of(EventKind.NODE_REJOIN, cluster, "n1 is back"));

        awaitLogged(2, "state = 'dead'");
        assertThat(hook.received()).hasSize(1);
        assertThat(query("SELECT why FROM notifier.disabled_endpoints WHERE target = 'webhook:hook'"))
                .isEqualTo("HTTP 410");
    }

    @ConcurrentTest
    void honorsRetryAfter() {
        start();
        hook.respondWith(_ -> hook.received().size() == 1
                ? new ReceivingHook.Reply(429, Map.of("Retry-After", "3"))
                : ReceivingHook.Reply.of(200));

        notifier.publish(Events.failover(cluster), Events.of(EventKind.NODE_REJOIN, cluster, "n1 is back"));

        awaitPosts(3);
        awaitLogged(4, "state = 'delivered'");
        assertThat(query("SELECT max(at) - min(at) >= interval '3 seconds' FROM notifier.attempts"
                        + " GROUP BY delivery_id HAVING count(*) > 1"))
                .as("the recorded attempts are three seconds apart")
                .isEqualTo("t");
        assertThat(hook.ids().get(0))
                .isEqualTo(hook.ids().get(1))
                .isNotEqualTo(hook.ids().get(2));
    }

    @ConcurrentTest
    void notifiesFallbackAndKeepsRetrying() {
        start("""
                subscriptions:
                  - name: program
                    match: {clusters: $CLUSTER, events: "failover_*"}
                    to: {webhook: "$HOOK", name: hook, secret: "${env:HOOK_SECRET}", allow-private: true}
                    fallback: {after: 2, to: {email: dba@example.com}}
                """);
        hook.failFirst(4, 500);
        notifier.publish(Events.of(EventKind.FAILOVER_STARTED, cluster, "primary n1 is lost"));

        awaitLogged(2, "state = 'delivered'");
        assertThat(hook.received()).hasSize(5);
        assertThat(subjects()).singleElement().asString().contains("PRIMARY LOST");
    }

    @ConcurrentTest
    void deliversClusterEventsInOrder() {
        start();
        hook.failFirst(2, 500);
        notifier.publish(IntStream.range(0, 20)
                .mapToObj(i -> Events.of(EventKind.SERVER_UP, cluster, "number <" + i + ">"))
                .toArray(ClusterEvent[]::new));

        awaitPosts(22);
        List<ReceivingHook.Received> accepted = hook.received().subList(2, 22);
        for (int i = 0; i < accepted.size(); i++) {
            assertThat(accepted.get(i).body()).contains("number <" + i + ">");
        }
    }

    @ConcurrentTest
    void reloadsValidFileAndIgnoresInvalidOne() {
        start();
        notifier.subscribe("subscriptions: [{name: broken, to: nowhere}]");
        notifier.publish(Events.failover(cluster));
        awaitMails(1);

        subscribe(mailAndHook("node_*"));
        await().atMost(TIMEOUT).until(() -> {
            int before = mailbox.messages().size();
            notifier.publish(Events.of(EventKind.SERVER_UP, cluster, "n1 is up"));
            notifier.publish(Events.of(EventKind.NODE_REJOIN, cluster, "n1 is back"));
            await().atMost(TIMEOUT)
                    .until(() -> mailbox.messages().size() > before
                            && subjects().getLast().contains("rejoin"));
            return mailbox.messages().size() == before + 1;
        });
    }
}
