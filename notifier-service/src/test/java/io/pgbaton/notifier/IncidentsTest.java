package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/// Tests incident notifications to email and webhook receivers against a real broker and database.
@Tag("notifier")
class IncidentsTest extends NotifierTestBase {

    @BeforeEach
    void startNotifier() {
        start("""
                subscriptions:
                  - name: dba
                    match: {clusters: $CLUSTER, severity: WARNING}
                    to: {email: dba@example.com}
                  - name: program
                    match: {clusters: $CLUSTER}
                    to: {webhook: "$HOOK", name: hook, secret: "${env:HOOK_SECRET}", allow-private: true}
                """);
    }

    private void publish(EventKind... kinds) {
        notifier.publish(Stream.of(kinds)
                .map(kind -> Events.of(kind, cluster, "test details"))
                .toArray(ClusterEvent[]::new));
    }

    @ConcurrentTest
    void notifiesFlappingNodeOnceAndResolvesOnce() {
        publish(EventKind.SERVER_DOWN);
        awaitMails(1);

        publish(
                EventKind.SERVER_UP,
                EventKind.SERVER_DOWN,
                EventKind.SERVER_UP,
                EventKind.SERVER_DOWN,
                EventKind.SERVER_UP);

        awaitMails(2);
        awaitLogged(4, "target_kind = 'mail' AND state = 'withheld'");
        assertThat(subjects().getFirst()).contains("SERVER DOWN");
        assertThat(subjects().getLast()).contains("server up");
        assertThat(mailbox.messages())
                .extracting(mail -> ReceivingMailbox.header(mail, "References"))
                .containsOnly(ReceivingMailbox.header(mailbox.messages().getFirst(), "References"))
                .allMatch(incident -> incident.startsWith("<incident.inc_"));
        assertThat(Set.copyOf(hook.ids())).as("a webhook receives every event").hasSize(6);
    }

    @ConcurrentTest
    void suppressesIncidentResolvedWithinGracePeriod() {
        publish(EventKind.SERVER_DOWN, EventKind.SERVER_UP);

        awaitLogged(2, "target_kind = 'mail' AND state = 'withheld'");
        assertThat(mailbox.messages()).isEmpty();
    }

    @ConcurrentTest
    void sendsResolutionAfterAlertAcrossRestart() {
        mailbox.rejectNext(3, 450);
        publish(EventKind.FAILOVER_STARTED);
        await().atMost(TIMEOUT).until(() -> !hook.received().isEmpty());
        restart();
        notifier.publish(Events.of(EventKind.FAILOVER_PROMOTE, cluster, "n2 is primary"));

        awaitMails(2);
        assertThat(subjects().getFirst()).contains("PRIMARY LOST");
        assertThat(subjects().getLast()).contains("FAILOVER");
        awaitPosts(2);
    }
}
