package io.pgbaton.notifier.receiver.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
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
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests against Slack's documentation of incoming webhooks and Block Kit.
class SlackTest {

    private static final String PATH = "/services/T00000000/B00000000/XXXXXXXXXXXXXXXXXXXXXXXX";
    private static final Secret SIGNING_KEY = Secret.of("8f742231b10e8888abcd99yyyzzz85a5");
    private static final JsonShape BUTTON = JsonShape.fields()
            .with("type", JsonShape.oneOf("button"))
            .with("action_id", JsonShape.text(255))
            .with("value", JsonShape.text(2_000))
            .with(
                    "text",
                    JsonShape.fields()
                            .with("type", JsonShape.oneOf("plain_text"))
                            .with("text", JsonShape.text(75)));
    private static final JsonShape BLOCKS = JsonShape.list(50, SlackTest::block);
    private static final JsonShape MESSAGE = JsonShape.fields()
            .with("text", JsonShape.text(40_000))
            .optional("blocks", BLOCKS)
            .with("mrkdwn", JsonShape.bool());

    private final ContractServer server = new ContractServer(SlackTest::validate);
    private final Slack endpoint = new Slack("dba", server.address(PATH), List.of(SIGNING_KEY));

    private static JsonShape markdown(int maxLength) {
        return JsonShape.fields().with("type", JsonShape.oneOf("mrkdwn")).with("text", JsonShape.text(maxLength));
    }

    /// Sections hold event text, so they must not be markup.
    private static JsonShape plain(int maxLength) {
        return JsonShape.fields()
                .with("type", JsonShape.oneOf("plain_text"))
                .with("text", JsonShape.text(maxLength))
                .with("emoji", JsonShape.bool());
    }

    private static List<String> block(String at, JsonNode block) {
        JsonShape.Fields typed =
                JsonShape.fields().with("type", JsonShape.oneOf("header", "section", "context", "actions"));
        JsonShape shape = switch (block.path("type").asText()) {
            case "header" ->
                typed.with(
                        "text",
                        JsonShape.fields()
                                .with("type", JsonShape.oneOf("plain_text"))
                                .with("text", JsonShape.text(150)));
            case "section" ->
                block.has("fields")
                        ? typed.with("fields", JsonShape.list(10, plain(2_000)))
                        : typed.with("text", plain(3_000));
            case "actions" -> typed.with("elements", JsonShape.list(25, BUTTON));
            default -> typed.with("elements", JsonShape.list(10, markdown(3_000)));
        };
        return shape.problems(at, block);
    }

    private static Reply validate(Request request) {
        return request.path().equals(PATH)
                ? Reply.unless(request.problems(MESSAGE), 400, new Reply(200, "ok"))
                : new Reply(404, "no_service");
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void deliversEveryEventType() {
        assertThat(Events.all())
                .allSatisfy(event -> assertThat(ContractServer.deliver(endpoint, event))
                        .as(event.subject().kind())
                        .isEqualTo(new AttemptOutcome.Delivered("HTTP 200")));
    }

    private AcknowledgementWebhook.CallbackResult callback(String body, long seconds, String signature) {
        Map<String, String> headers =
                Map.of("X-Slack-Request-Timestamp", Long.toString(seconds), "X-Slack-Signature", signature);
        return endpoint.handle(
                new AcknowledgementWebhook.Callback(name -> headers.getOrDefault(name, ""), body), ContractServer.NOW);
    }

    private static String signature(String body, long seconds) {
        return "v0=" + CallbackFixtures.hmac(SIGNING_KEY, "v0:" + seconds + ":" + body);
    }

    @Test
    void buttonClickAcknowledgesIncident() throws Exception {
        ContractServer.deliver(endpoint, Events.of(EventKind.SERVER_DOWN, "orders", "the server crashed"));
        JsonNode button = server.last().json().at("/blocks/3/elements/0");
        String body = CallbackFixtures.slackButtonClick(
                button.get("action_id").asText(), button.get("value").asText());
        long now = ContractServer.NOW.getEpochSecond();

        assertThat(callback(body, now, signature(body, now)))
                .isEqualTo(new AcknowledgementWebhook.Acknowledged(
                        "orders/node_down/2", "alice by Slack", ContractServer.NOW));
    }

    @Test
    void rejectsForgedOrReplayedCallback() {
        String body = CallbackFixtures.slackButtonClick("take_on", "orders/node_down/2");
        long now = ContractServer.NOW.getEpochSecond();

        assertThat(List.of(
                        callback(body, now, ""),
                        callback(body, now, signature(body + "&x=y", now)),
                        callback(body, now + 1, signature(body, now)),
                        callback(body, now - 301, signature(body, now - 301)),
                        callback(body, now + 301, signature(body, now + 301))))
                .containsOnly(new AcknowledgementWebhook.InvalidSignature());
    }

    @Test
    void escapesMentionsAndLinksInEventText() throws Exception {
        ContractServer.deliver(endpoint, Events.of(EventKind.SERVER_DOWN, "orders", "<!channel> & <http://x|y>"));

        assertThat(server.last().json().at("/blocks/1/text/text").asText())
                .isEqualTo("&lt;!channel&gt; &amp; &lt;http://x|y&gt;.");
    }

    @Test
    void unknownWebhookIsRetriedAndUrlIsHidden() throws Exception {
        AttemptOutcome outcome = ContractServer.deliver(
                new Slack("dba", server.address("/services/gone"), List.of()), Events.failover("orders"));

        assertThat(outcome).isEqualTo(AttemptOutcome.Failed.because("HTTP 404: no_service"));
        assertThat(endpoint.toString()).doesNotContain("XXXX");
    }
}
