package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import io.pgbaton.notifier.route.Glob;
import io.pgbaton.notifier.route.Silence;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/// Tests the notifier against two real Alertmanager replicas.
@Tag("features")
class RealAlertmanagerTest extends NotifierTestBase {
    private final ContractServer webhook = new ContractServer(_ -> new ContractServer.Reply(200, ""));

    private RunningAlertmanager first;
    private RunningAlertmanager second;

    @BeforeEach
    void startAll() {
        int gossip = FreePort.next();
        String receiver = webhook.address("/").url().toString();
        first = new RunningAlertmanager(directory.resolve("am1"), receiver, gossip, 0);
        second = new RunningAlertmanager(directory.resolve("am2"), receiver, FreePort.next(), gossip);
        notifier.with("alerts.repeat", "1s").with("alerts.silences", "1s");
        start("""
                subscriptions:
                  - name: alerts
                    match: {clusters: $CLUSTER}
                    to: {alertmanager: ["%s", "%s"], name: am, allow-private: true}
                """.formatted(first.url(), second.url()));
    }

    @AfterEach
    void stopAll() {
        first.close();
        second.close();
        webhook.close();
    }

    private List<String> notifications() {
        return webhook.requests().stream()
                .map(request -> request.json().path("status").asText() + " "
                        + request.json().at("/commonLabels/alertname").asText())
                .distinct()
                .toList();
    }

    @ConcurrentTest
    void firesOnEveryReplicaAfterRestartAndResolves() {
        notifier.publish(Events.of(EventKind.SERVER_DOWN, cluster, "the server crashed"));
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(first.firing(cluster)).containsExactly("PgbatonNodeDown");
            assertThat(second.firing(cluster)).containsExactly("PgbatonNodeDown");
        });

        second.restartEmpty();
        await().atMost(TIMEOUT).until(() -> second.firing(cluster).equals(List.of("PgbatonNodeDown")));

        notifier.publish(Events.of(EventKind.SERVER_UP, cluster, "the server is up again"));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(notifications())
                        .containsExactly("firing PgbatonNodeDown", "resolved PgbatonNodeDown"));
        assertThat(first.firing(cluster)).isEmpty();
    }

    @ConcurrentTest
    void synchronizesSilencesInBothDirections() throws DeliveryLogException {
        Instant until = Instant.now().plusSeconds(7_200).truncatedTo(ChronoUnit.SECONDS);
        SilenceTable local = notifier.operations().silences();
        Silence silence = new Silence(
                "s-" + cluster,
                new Silence.Scope(new Glob(cluster), Glob.ANY, false),
                Instant.now(),
                until,
                new Silence.Origin("alice", "new disks"));
        local.save(List.of(silence));

        String expected = "active, alice: new disks, until " + until;
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(first.silences()).containsExactly(expected);
            assertThat(second.silences()).containsExactly(expected);
        });
        local.expire(silence.id(), Instant.now());
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(first.silences()).allMatch(each -> each.startsWith("expired, alice")));

        String remoteId = first.silence(
                "{\"name\":\"cluster\",\"value\":\"" + cluster + "\",\"isRegex\":false,\"isEqual\":true}",
                until,
                "bob",
                "we know");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(local.list(Instant.now()))
                        .filteredOn(each -> each.id().endsWith(remoteId))
                        .singleElement()
                        .satisfies(each -> {
                            assertThat(each.origin()).isEqualTo(new Silence.Origin("bob", "we know"));
                            assertThat(each.covers(Notice.of(Events.failover(cluster)), Instant.now()))
                                    .isTrue();
                        }));
        first.expire(remoteId);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(local.list(Instant.now()))
                        .noneMatch(each -> each.id().endsWith(remoteId)));
    }

    @ConcurrentTest
    void completedFailoverKeepsFiring() {
        notifier.publish(Events.of(EventKind.FAILOVER_STARTED, cluster, "n1 is down"), Events.failover(cluster));

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(first.firing(cluster)).containsExactly("PgbatonFailoverPromote"));
        assertThat(notifier.metric("notifier.alertmanager.active"))
                .as("only one cluster is subscribed")
                .isZero();
    }
}
