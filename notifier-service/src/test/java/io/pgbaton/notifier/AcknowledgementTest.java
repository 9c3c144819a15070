package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.Topic;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.contract.CallbackFixtures;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.receiver.AcknowledgementWebhook;
import io.pgbaton.notifier.receiver.Secret;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that an acknowledgment in an external service stops the escalation and unblocks a failover that is waiting
/// for the minimum failover interval.
@RealKafka
@RealPostgres
@Tag("integration")
class AcknowledgementTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Secret HOOK_KEY = Secret.of("PagerDuty-signs-with-this");

    private final String cluster = "ack" + UUID.randomUUID().toString().substring(0, 8);
    private final ContractServer pager = new ContractServer(_ -> new ContractServer.Reply(202, ""));
    private final ReceivingMailbox escalationMailbox = new ReceivingMailbox();

    @TempDir
    private Path directory;

    private PostgresServer postgres;
    private RunningNotifier notifier;

    @BeforeEach
    void start(KafkaBroker broker, PostgresServer postgres) {
        this.postgres = postgres;
        notifier = new RunningNotifier(broker, postgres.jdbcUrl(), directory, """
                smtp: {host: 127.0.0.1, port: %d, tls: disabled, from: pgbaton@example.com}
                acknowledge-failovers: "%s"
                subscriptions:
                  - name: on-call
                    match: {clusters: "%s*"}
                    to:
                      pagerduty: ${env:KEY}
                      webhook-secret: ["${env:OLD}", "${env:HOOK}"]
                      url: "%s"
                      allow-private: true
                    escalate: {after: 12s, to: {email: boss@example.com}}
                """.formatted(
                                escalationMailbox.port(),
                                cluster,
                                cluster,
                                pager.address("").url()))
                .environment("KEY", "0123456789abcdef0123456789ABCDEF")
                .environment("HOOK", HOOK_KEY.text())
                .environment("OLD", "the-key-before-this-one")
                .start();
        await().atMost(TIMEOUT).until(notifier::isReady);
        await().atMost(TIMEOUT).until(() -> notifier.metric("notifier.log.available") == 1);
    }

    @AfterEach
    void stop() {
        notifier.close();
        pager.close();
        escalationMailbox.close();
    }

    private String alertOpened() {
        await().atMost(TIMEOUT).until(() -> !pager.requests().isEmpty());
        return pager.last().json().path("dedup_key").asText();
    }

    private IncidentAcknowledger.Result acknowledged(String key, Instant at, Secret by) throws DeliveryLogException {
        String body = """
                {"event":{"event_type":"incident.acknowledged","occurred_at":"%s","agent":{"summary":"Alice"},
                "data":{"incident_key":"%s"}}}""".formatted(at, key);
        AcknowledgementWebhook.Callback call = new AcknowledgementWebhook.Callback(
                name -> name.equals("X-PagerDuty-Signature") ? "v1=" + CallbackFixtures.hmac(by, body) : "", body);
        return new IncidentAcknowledger(notifier.operations()).handleCallback("pagerduty", call, Instant.now());
    }

    private String logged(String what) {
        return postgres.query("SELECT " + what + " FROM notifier.deliveries WHERE cluster = '" + cluster
                + "' AND target_kind = 'mail' AND turn = 'escalates'");
    }

    @Test
    void pagerDutyAcknowledgementStopsEscalationAndUnblocksFailover() throws DeliveryLogException {
        ClusterEvent refused = Events.of(EventKind.FAILOVER_REFUSED, cluster, "");
        notifier.publish(new ClusterEvent(
                refused.id(),
                refused.at(),
                refused.cluster(),
                refused.subject(),
                new ClusterEvent.Outcome(
                        false,
                        Severity.ERROR,
                        "failed over recently",
                        Map.of("reason", Reason.FAILED_OVER_LATELY.name()))));
        String key = alertOpened();

        assertThat(acknowledged(key, Instant.now(), Secret.of("forged")))
                .isEqualTo(new IncidentAcknowledger.InvalidSignature());
        assertThat(acknowledged(key, Instant.now().minusSeconds(600), HOOK_KEY))
                .as("acknowledgment that predates the incident")
                .isEqualTo(new IncidentAcknowledger.Acknowledged(List.of()));
        assertThat(acknowledged(key, Instant.now(), HOOK_KEY))
                .isInstanceOfSatisfying(
                        IncidentAcknowledger.Acknowledged.class,
                        done -> assertThat(done.incidents()).hasSize(1));

        await().atMost(TIMEOUT).until(() -> logged("state").equals("withheld"));
        assertThat(logged("why_dead")).isEqualTo("the incident is acknowledged or resolved");
        assertThat(escalationMailbox.messages()).isEmpty();
        assertThat(notifier.read(Topic.REQUESTS, cluster))
                .singleElement()
                .asString()
                .contains("\"by\":\"Alice by PagerDuty\"", "{\"type\":\"acknowledge\"}");
        assertThat(acknowledged(key, Instant.now(), HOOK_KEY)).isInstanceOf(IncidentAcknowledger.Acknowledged.class);
        assertThat(notifier.read(Topic.EVENTS, cluster))
                .filteredOn(event -> event.contains("incident_acknowledged"))
                .as("published once")
                .hasSize(1);
    }

    @Test
    void escalatesUnacknowledgedIncident() {
        notifier.publish(Events.of(EventKind.FAILOVER_HALTED, cluster, "two timelines"));

        await().atMost(TIMEOUT).until(() -> escalationMailbox.messages().size() == 1);
        assertThat(ReceivingMailbox.header(escalationMailbox.messages().getFirst(), "Subject"))
                .contains("ACTION REQUIRED");
    }

    @Test
    void sendsResolutionToEscalationReceivers() {
        notifier.publish(Events.of(EventKind.FAILOVER_REFUSED, cluster, "no standby is available"));
        alertOpened();

        await().atMost(TIMEOUT).until(() -> escalationMailbox.messages().size() == 1);
        await().atMost(TIMEOUT).until(() -> logged("state").equals("delivered"));
        notifier.publish(Events.of(EventKind.FAILOVER_PROMOTE, cluster, "n2 is primary"));
        await().atMost(TIMEOUT).until(() -> escalationMailbox.messages().size() == 2);
    }
}
