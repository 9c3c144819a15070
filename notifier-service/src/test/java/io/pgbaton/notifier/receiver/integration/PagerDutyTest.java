package io.pgbaton.notifier.receiver.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.contract.CallbackFixtures;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.contract.ContractServer.Reply;
import io.pgbaton.notifier.contract.ContractServer.Request;
import io.pgbaton.notifier.contract.JsonShape;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.receiver.AcknowledgementWebhook;
import io.pgbaton.notifier.receiver.Secret;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests against PagerDuty's documented Events API v2 and change events.
class PagerDutyTest {

    private static final String ROUTING_KEY = "0123456789abcdef0123456789ABCDEF";
    private static final Secret WEBHOOK_KEY = Secret.of("PagerDuty-signs-with-this");
    private static final int MAX_BODY_SIZE = 512 * 1024;

    private static final JsonShape LINKS = JsonShape.list(
            50, JsonShape.fields().with("href", JsonShape.text(2048)).optional("text", JsonShape.text(1024)));
    private static final JsonShape.Fields PAYLOAD = JsonShape.fields()
            .with("summary", JsonShape.text(1024))
            .with("source", JsonShape.text(255))
            .optional("timestamp", JsonShape.time())
            .optional("custom_details", JsonShape.map(".*", JsonShape.text(100_000)));
    private static final JsonShape CHANGE = JsonShape.fields()
            .with("routing_key", JsonShape.matching("[0-9a-zA-Z]{32}"))
            .with("payload", PAYLOAD)
            .optional("links", LINKS);
    private static final JsonShape.Fields EVENT = JsonShape.fields()
            .with("routing_key", JsonShape.matching("[0-9a-zA-Z]{32}"))
            .with("event_action", JsonShape.oneOf("trigger", "acknowledge", "resolve"))
            .optional("dedup_key", JsonShape.text(255))
            .optional("client", JsonShape.text(255))
            .optional("client_url", JsonShape.text(2048))
            .optional("links", LINKS);
    private static final JsonShape TRIGGER = EVENT.with(
            "payload",
            PAYLOAD.with("severity", JsonShape.oneOf("critical", "error", "warning", "info"))
                    .optional("component", JsonShape.text(255))
                    .optional("group", JsonShape.text(255))
                    .optional("class", JsonShape.text(255)));

    private final ContractServer server = new ContractServer(PagerDutyTest::validate);
    private final PagerDuty endpoint =
            new PagerDuty("on-call", server.address(""), Secret.of(ROUTING_KEY), List.of(WEBHOOK_KEY));

    private static Reply validate(Request request) {
        Reply accepted = new Reply(202, "{\"status\":\"success\",\"message\":\"Event processed\"}");
        if (request.body().length() > MAX_BODY_SIZE) {
            return new Reply(413, "too large");
        }
        return switch (request.path()) {
            case "/v2/change/enqueue" -> Reply.unless(request.problems(CHANGE), 400, accepted);
            case "/v2/enqueue" -> {
                boolean trigger = request.json().path("event_action").asText().equals("trigger");
                yield Reply.unless(request.problems(trigger ? TRIGGER : EVENT), 400, accepted);
            }
            default -> new Reply(404, "");
        };
    }

    @AfterEach
    void close() {
        server.close();
    }

    private JsonNode deliver(ClusterEvent event) throws InterruptedException {
        assertThat(ContractServer.deliver(endpoint, event)).isEqualTo(new AttemptOutcome.Delivered("HTTP 202"));
        return server.last().json();
    }

    @Test
    void everyEventIsTaken() {
        assertThat(Events.all())
                .allSatisfy(event -> assertThat(ContractServer.deliver(endpoint, event))
                        .as(event.subject().kind())
                        .isInstanceOf(AttemptOutcome.Delivered.class));
    }

    @Test
    void triggersAcknowledgesAndResolvesOneAlert() throws Exception {
        JsonNode lost = deliver(Events.of(EventKind.FAILOVER_STARTED, "orders", "primary n1 is lost"));
        JsonNode accepted = deliver(Events.of(EventKind.FAILOVER_ACKNOWLEDGED, "orders", "acknowledged by alice"));
        JsonNode resolved = deliver(Events.failover("orders"));

        assertThat(lost.path("event_action").asText()).isEqualTo("trigger");
        assertThat(lost.path("dedup_key").asText()).isEqualTo("orders/primary_lost");
        assertThat(lost.at("/payload/severity").asText()).isEqualTo("critical");
        assertThat(lost.path("client_url").asText()).isEqualTo("https://pgbaton.example.com/clusters/orders");
        assertThat(accepted.path("event_action").asText()).isEqualTo("acknowledge");
        assertThat(resolved.path("event_action").asText()).isEqualTo("resolve");
        assertThat(resolved.path("dedup_key")).isEqualTo(lost.path("dedup_key"));
    }

    /// Returns a webhook body based on the example in PagerDuty's documentation.
    private static String webhook(String type, Instant at) {
        return """
                {"event":{"id":"5ac64822-4adc-4fda-ade0-410becf0de4f","event_type":"%s","resource_type":"incident",
                "occurred_at":"%s","agent":{"id":"PXPGF42","summary":"Earline Greenholt","type":"user_reference"},
                "client":{"name":"PagerDuty"},"data":{"id":"PT4KHLK","type":"incident","number":1234,
                "status":"acknowledged","incident_key":"orders/primary_lost","title":"primary n1 is lost"}}}
                """.formatted(type, at);
    }

    private AcknowledgementWebhook.CallbackResult callback(String body, String signature) {
        AcknowledgementWebhook.Callback call = new AcknowledgementWebhook.Callback(
                name -> name.equals("X-PagerDuty-Signature") ? signature : "", body);
        return endpoint.handle(call, ContractServer.NOW);
    }

    @Test
    void acceptsSignedAcknowledgement() {
        Instant before = ContractServer.NOW.minusSeconds(5);
        String body = webhook("incident.acknowledged", before);

        // PagerDuty sends two signatures during key rotation.
        assertThat(callback(body, "v1=00ff,v1=" + CallbackFixtures.hmac(WEBHOOK_KEY, body)))
                .isEqualTo(new AcknowledgementWebhook.Acknowledged(
                        "orders/primary_lost", "Earline Greenholt by PagerDuty", before));
        String other = webhook("incident.triggered", before);
        assertThat(callback(other, "v1=" + CallbackFixtures.hmac(WEBHOOK_KEY, other)))
                .isEqualTo(new AcknowledgementWebhook.Ignored());
    }

    @Test
    void rejectsInvalidOrExpiredSignature() {
        String body = webhook("incident.acknowledged", ContractServer.NOW);
        String signature = CallbackFixtures.hmac(WEBHOOK_KEY, body);
        String expired = webhook("incident.acknowledged", ContractServer.NOW.minusSeconds(100_000));

        assertThat(List.of(
                        callback(body, ""),
                        callback(body, signature),
                        callback(body, "v0=" + signature),
                        callback(body, "v1=" + CallbackFixtures.hmac(Secret.of("another"), body)),
                        callback(body.replace("orders", "billing"), "v1=" + signature),
                        callback(expired, "v1=" + CallbackFixtures.hmac(WEBHOOK_KEY, expired))))
                .containsOnly(new AcknowledgementWebhook.InvalidSignature());
    }

    @Test
    void sendsInformationalEventAsChangeEvent() throws Exception {
        deliver(Events.of(EventKind.STANDBY_FOLLOW, "orders", "n3 streams from n2"));

        assertThat(server.last().path()).isEqualTo("/v2/change/enqueue");
    }

    @Test
    void invalidRoutingKeyIsPermanentFailure() throws Exception {
        PagerDuty wrong = new PagerDuty("on-call", server.address(""), Secret.of("short"), List.of());

        assertThat(ContractServer.deliver(wrong, Events.failover("orders")))
                .isInstanceOf(AttemptOutcome.Refused.class)
                .extracting(AttemptOutcome::reply)
                .asString()
                .contains("routing_key");
    }

    @Test
    void findsIncidentByTitleIfKeyIsNull() throws Exception {
        String title = deliver(Events.of(EventKind.SERVER_DOWN, "orders", "[pgbaton billing/primary_lost]"))
                .at("/payload/summary")
                .asText();
        String body = webhook("incident.acknowledged", ContractServer.NOW)
                .replace("\"orders/primary_lost\"", "null")
                .replace("primary n1 is lost", title);

        assertThat(callback(body, "v1=" + CallbackFixtures.hmac(WEBHOOK_KEY, body)))
                .isInstanceOfSatisfying(
                        AcknowledgementWebhook.Acknowledged.class,
                        result -> assertThat(result.incident()).isEqualTo("orders/node_down/2"));
    }

    @ParameterizedTest
    @EnumSource(names = {"DELIVERY_EXHAUSTED", "REQUEST_FAILED", "AGENT_REFUSED"})
    void opensNoAlertThatNothingResolves(EventKind kind) throws Exception {
        deliver(Events.of(kind, "orders", "failed"));

        assertThat(server.last().path()).isEqualTo("/v2/change/enqueue");
    }
}
