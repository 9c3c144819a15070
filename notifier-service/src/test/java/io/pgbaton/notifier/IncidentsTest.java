package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import jakarta.mail.internet.MimeMultipart;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests incident notifications to email and webhook receivers against a real broker and database.
@RealKafka
@RealPostgres
@Tag("integration")
class IncidentsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final String fleet = "f" + UUID.randomUUID().toString().substring(0, 8);
    private final String cluster = fleet + "-0";
    private final ReceivingHook hook = new ReceivingHook();
    private final ReceivingMailbox mailbox = new ReceivingMailbox();

    @TempDir
    private Path directory;

    private PostgresServer postgres;
    private RunningNotifier notifier;

    @BeforeEach
    void startNotifier(KafkaBroker broker, PostgresServer postgres) {
        this.postgres = postgres;
        if (!postgres.isRunning()) {
            postgres.start();
        }
        notifier = new RunningNotifier(broker, postgres.jdbcUrl(), directory, """
                page: https://pgbaton.example.com
                smtp: {host: 127.0.0.1, port: %d, tls: disabled, from: pgbaton@example.com}
                subscriptions:
                  - name: dba
                    match: {clusters: "%s*", severity: WARNING}
                    to: {email: %s@example.com}
                  - name: program
                    match: {clusters: "%s-0"}
                    to: {webhook: "%s", name: "hook-%s", secret: "${env:HOOK_SECRET}", allow-private: true}
                """.formatted(
                                mailbox.port(), fleet, fleet, fleet, hook.url(), fleet))
                .start();
        await().atMost(TIMEOUT).until(notifier::isReady);
    }

    @AfterEach
    void stopAll() {
        notifier.close();
        hook.close();
        mailbox.close();
    }

    private void publish(EventKind... kinds) {
        for (EventKind kind : kinds) {
            notifier.publish(Events.of(kind, cluster, "test details"));
        }
    }

    private List<String> subjects() {
        return mailbox.messages().stream()
                .map(mail -> ReceivingMailbox.header(mail, "Subject"))
                .toList();
    }

    private long logged(String state) {
        return Long.parseLong(postgres.query("SELECT count(*) FROM notifier.deliveries WHERE cluster LIKE '" + fleet
                + "%' AND target_kind = 'mail' AND state = '" + state + "'"));
    }

    @Test
    void notifiesFlappingNodeOnceAndResolvesOnce() {
        publish(EventKind.SERVER_DOWN);
        await().atMost(TIMEOUT).until(() -> mailbox.messages().size() == 1);

        publish(EventKind.SERVER_UP, EventKind.SERVER_DOWN, EventKind.SERVER_UP, EventKind.SERVER_DOWN);
        publish(EventKind.SERVER_UP);

        await().atMost(TIMEOUT).until(() -> mailbox.messages().size() == 2);
        await().atMost(TIMEOUT).until(() -> logged("withheld") == 4);
        assertThat(subjects().getFirst()).contains("SERVER DOWN");
        assertThat(subjects().getLast()).contains("server up");
        assertThat(mailbox.messages())
                .extracting(mail -> ReceivingMailbox.header(mail, "References"))
                .containsOnly(ReceivingMailbox.header(mailbox.messages().getFirst(), "References"))
                .allMatch(incident -> incident.startsWith("<incident.inc_"));
        assertThat(Set.copyOf(hook.ids())).as("a webhook receives every event").hasSize(6);
    }

    @Test
    void suppressesIncidentResolvedWithinGracePeriod() {
        publish(EventKind.SERVER_DOWN, EventKind.SERVER_UP);

        await().atMost(TIMEOUT).until(() -> logged("withheld") == 2);
        assertThat(mailbox.messages()).isEmpty();
    }

    @Test
    void suppressesSideEffectsOfPlannedSwitchover() {
        notifier.publish(
                requestEvent(EventKind.REQUEST_ACCEPTED),
                Events.of(EventKind.NODE_FENCED, cluster, "gave up term 4"),
                Events.of(EventKind.CHILD_NODE_DISCONNECT, cluster, "standby n3 detached"),
                requestEvent(EventKind.STANDBY_SWITCHOVER));
        // Wait longer than the grace period.
        await().atMost(TIMEOUT).until(() -> hook.received().size() == 4);
        await().pollDelay(Duration.ofSeconds(2)).until(() -> true);
        notifier.publish(
                Events.of(EventKind.CHILD_NODE_RECONNECT, cluster, "standby n3 attached again"),
                Events.of(EventKind.NODE_REJOIN, cluster, "standby of n2 again"));

        await().atMost(TIMEOUT).until(() -> logged("withheld") == 4);
        assertThat(mailbox.messages()).isEmpty();
    }

    private ClusterEvent requestEvent(EventKind kind) {
        ClusterEvent event = Events.of(kind, cluster, "test details");
        return new ClusterEvent(
                event.id(),
                event.at(),
                event.cluster(),
                new ClusterEvent.Subject(
                        kind.wireName(), event.subject().node(), event.subject().term(), new RequestId("r-" + fleet)),
                event.outcome());
    }

    @Test
    void groupsSimultaneousAlertsAndLogsEveryDelivery() throws Exception {
        int clusters = 200;
        notifier.publish(IntStream.range(0, clusters)
                .mapToObj(i -> Events.of(EventKind.FAILOVER_STARTED, fleet + "-" + i, "primary n1 is lost"))
                .toArray(ClusterEvent[]::new));

        await().atMost(TIMEOUT).until(() -> logged("delivered") == clusters);
        assertThat(subjects())
                .hasSize(2)
                .last()
                .asString()
                .satisfies(folded -> assertThat(folded.replaceAll("\\R ", " "))
                        .contains("MANY INCIDENTS: 199 clusters: the cluster has lost its primary (199)"));
        MimeMultipart parts = (MimeMultipart) mailbox.messages().getLast().getContent();
        assertThat(String.valueOf(parts.getBodyPart(0).getContent()))
                .contains(fleet + "-17", fleet + "-199", "View in pgbaton: https://pgbaton.example.com/");
    }

    @Test
    void sendsResolutionAfterAlertAcrossRestart() {
        mailbox.rejectNext(3, 450);
        publish(EventKind.FAILOVER_STARTED);
        await().atMost(TIMEOUT).until(() -> !hook.received().isEmpty());
        notifier.stop();
        notifier.start();
        await().atMost(TIMEOUT).until(() -> notifier.metric("notifier.log.available") == 1);
        notifier.publish(Events.of(EventKind.FAILOVER_PROMOTE, cluster, "n2 is primary"));

        await().atMost(TIMEOUT).until(() -> mailbox.messages().size() == 2);
        assertThat(subjects().getFirst()).contains("PRIMARY LOST");
        assertThat(subjects().getLast()).contains("FAILOVER");
        assertThat(hook.received()).hasSize(2);
    }
}
