package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.deliverylog.LogUnavailable;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import io.pgbaton.notifier.matching.Glob;
import io.pgbaton.notifier.route.Silence;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the notifier against two real Alertmanager replicas.
@RealKafka
@RealPostgres
class RealAlertmanagerTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final String cluster = "am" + UUID.randomUUID().toString().substring(0, 8);
    private final ContractServer told = new ContractServer(_ -> new ContractServer.Answer(200, ""));

    @TempDir
    private Path folder;

    private RunningAlertmanager first;
    private RunningAlertmanager second;
    private RunningNotifier notifier;

    @BeforeEach
    void startAll(KafkaBroker broker, PostgresServer postgres) {
        int gossip = FreePort.next();
        String receiver = told.address("/").url().toString();
        first = new RunningAlertmanager(folder.resolve("am1"), receiver, gossip, 0);
        second = new RunningAlertmanager(folder.resolve("am2"), receiver, FreePort.next(), gossip);
        notifier = new RunningNotifier(
                        broker, postgres.jdbcUrl(), folder, """
                subscriptions:
                  - name: alerts
                    match: {clusters: "%s"}
                    to: {alertmanager: ["%s", "%s"], name: am, allow-private: true}
                """.formatted(cluster, first.url(), second.url()))
                .with("alerts.repeat", "1s")
                .with("alerts.silences", "1s")
                .start();
        await().atMost(PATIENCE).until(notifier::isReady);
    }

    @AfterEach
    void stopAll() {
        notifier.close();
        first.close();
        second.close();
        told.close();
    }

    private List<String> notifications() {
        return told.requests().stream()
                .map(request -> request.json().path("status").asText() + " "
                        + request.json().at("/commonLabels/alertname").asText())
                .distinct()
                .toList();
    }

    @Test
    void firesOnEveryReplicaAfterRestartAndResolves() {
        notifier.publish(Events.of(EventKind.SERVER_DOWN, cluster, "the server crashed"));
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(first.firing(cluster)).containsExactly("PgbatonNodeDown");
            assertThat(second.firing(cluster)).containsExactly("PgbatonNodeDown");
        });

        second.restartEmpty();
        await().atMost(PATIENCE).until(() -> second.firing(cluster).equals(List.of("PgbatonNodeDown")));

        notifier.publish(Events.of(EventKind.SERVER_UP, cluster, "the server is up again"));
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(notifications())
                        .containsExactly("firing PgbatonNodeDown", "resolved PgbatonNodeDown"));
        assertThat(first.firing(cluster)).isEmpty();
    }

    @Test
    void synchronizesSilencesInBothDirections() throws LogUnavailable {
        Instant until = Instant.now().plusSeconds(7_200).truncatedTo(ChronoUnit.SECONDS);
        SilenceTable here = notifier.operations().silences();
        Silence silence = new Silence(
                "s-" + cluster,
                new Silence.Scope(new Glob(cluster), Glob.ANY, false),
                Instant.now(),
                until,
                new Silence.Because("alice", "new disks"));
        await().atMost(PATIENCE).until(() -> notifier.metric("notifier.log.available") == 1);
        here.save(List.of(silence));

        String expected = "active, alice: new disks, until " + until;
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(first.silences()).containsExactly(expected);
            assertThat(second.silences()).containsExactly(expected);
        });
        here.end(silence.id(), Instant.now());
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(first.silences()).allMatch(each -> each.startsWith("expired, alice")));

        String theirs = first.silence(
                "{\"name\":\"cluster\",\"value\":\"" + cluster + "\",\"isRegex\":false,\"isEqual\":true}",
                until,
                "bob",
                "we know");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(here.list(Instant.now()))
                        .filteredOn(each -> each.id().endsWith(theirs))
                        .singleElement()
                        .satisfies(each -> {
                            assertThat(each.because()).isEqualTo(new Silence.Because("bob", "we know"));
                            assertThat(each.covers(Notice.of(Events.failover(cluster)), Instant.now()))
                                    .isTrue();
                        }));
        first.expire(theirs);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(here.list(Instant.now()))
                        .noneMatch(each -> each.id().endsWith(theirs)));
    }
}
