package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.Topic;
import io.pgbaton.notifier.contract.CallbackFixtures;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.receiver.AcknowledgementWebhook;
import io.pgbaton.notifier.receiver.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

/// Tests that an acknowledgment in an external service stops the escalation and unblocks a failover that is waiting
/// for the minimum failover interval.
@Tag("features")
class AcknowledgementTest extends NotifierTestBase {
    private static final Secret HOOK_KEY = Secret.of("PagerDuty-signs-with-this");

    @AutoClose
    private final ContractServer pager = new ContractServer(_ -> new ContractServer.Reply(202, ""));

    private void startEscalatingAfter(String delay) {
        notifier.environment("KEY", "0123456789abcdef0123456789ABCDEF")
                .environment("HOOK", HOOK_KEY.text())
                .environment("OLD", "the-key-before-this-one");
        start("""
                acknowledge-failovers: $CLUSTER
                subscriptions:
                  - name: on-call
                    match: {clusters: $CLUSTER}
                    to:
                      pagerduty: ${env:KEY}
                      webhook-secret: ["${env:OLD}", "${env:HOOK}"]
                      url: "%s"
                      allow-private: true
                    escalate: {after: %s, to: {email: boss@example.com}}
                """.formatted(pager.address("").url(), delay));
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
        return query("SELECT " + what + " FROM notifier.deliveries WHERE target_kind = 'mail' AND turn = 'escalates'");
    }

    @ConcurrentTest
    void pagerDutyAcknowledgementStopsEscalationAndUnblocksFailover() throws DeliveryLogException {
        startEscalatingAfter("30s");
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
        assertThat(mailbox.messages()).isEmpty();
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

    @ConcurrentTest
    void escalatesUnacknowledgedIncident() {
        startEscalatingAfter("1s");
        notifier.publish(Events.of(EventKind.FAILOVER_HALTED, cluster, "two timelines"));

        awaitMails(1);
        assertThat(subjects().getFirst()).contains("ACTION REQUIRED");
    }

    @ConcurrentTest
    void sendsResolutionToEscalationReceivers() {
        startEscalatingAfter("1s");
        notifier.publish(Events.of(EventKind.FAILOVER_REFUSED, cluster, "no standby is available"));
        alertOpened();

        awaitMails(1);
        await().atMost(TIMEOUT).until(() -> logged("state").equals("delivered"));
        notifier.publish(Events.of(EventKind.FAILOVER_PROMOTE, cluster, "n2 is primary"));
        awaitMails(2);
    }
}
