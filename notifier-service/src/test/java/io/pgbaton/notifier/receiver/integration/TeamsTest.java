package io.pgbaton.notifier.receiver.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.contract.ContractServer.Reply;
import io.pgbaton.notifier.contract.ContractServer.Request;
import io.pgbaton.notifier.contract.JsonShape;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests against Microsoft's documentation of Teams workflows and adaptive cards.
class TeamsTest {

    private static final int MAX_BODY_SIZE = 28 * 1024;
    private static final JsonShape CARD = JsonShape.fields()
            .optional("$schema", JsonShape.oneOf("http://adaptivecards.io/schemas/adaptive-card.json"))
            .with("type", JsonShape.oneOf("AdaptiveCard"))
            .with("version", JsonShape.matching("1\\.[0-5]"))
            .with("body", JsonShape.list(100, TeamsTest::element))
            .optional(
                    "actions",
                    JsonShape.list(
                            6,
                            JsonShape.fields()
                                    .with("type", JsonShape.oneOf("Action.OpenUrl"))
                                    .with("title", JsonShape.text(100))
                                    .with("url", JsonShape.matching("https?://.*"))));
    private static final JsonShape MESSAGE = JsonShape.fields()
            .with("type", JsonShape.oneOf("message"))
            .with(
                    "attachments",
                    JsonShape.list(
                            1,
                            JsonShape.fields()
                                    .with("contentType", JsonShape.oneOf("application/vnd.microsoft.card.adaptive"))
                                    .optional("contentUrl", (_, _) -> List.of())
                                    .with("content", CARD)));

    private final ContractServer server = new ContractServer(TeamsTest::validate);
    private final Teams endpoint = new Teams("dba", server.address("/workflows/1/triggers?sig=secret"));

    /// Allows only the element that does not render Markdown.
    private static List<String> element(String at, JsonNode element) {
        JsonShape run = JsonShape.fields()
                .with("type", JsonShape.oneOf("TextRun"))
                .with("text", JsonShape.text(MAX_BODY_SIZE))
                .optional("weight", JsonShape.oneOf("Lighter", "Default", "Bolder"))
                .optional("color", JsonShape.oneOf("Default", "Good", "Warning", "Attention"));
        return JsonShape.fields()
                .with("type", JsonShape.oneOf("RichTextBlock"))
                .optional("spacing", JsonShape.oneOf("Default", "Small"))
                .with("inlines", JsonShape.list(100, run))
                .problems(at, element);
    }

    private static Reply validate(Request request) {
        return request.body().getBytes(StandardCharsets.UTF_8).length > MAX_BODY_SIZE
                ? new Reply(413, "too large")
                : Reply.unless(request.problems(MESSAGE), 400, new Reply(202, ""));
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
                        .isEqualTo(new AttemptOutcome.Delivered("HTTP 202")));
    }

    @Test
    void rendersFailoverAsCardWithLink() throws Exception {
        ContractServer.deliver(endpoint, Events.failover("orders"));

        JsonNode card = server.last().json().at("/attachments/0/content");
        assertThat(card.at("/body/0/inlines/0/text").asText()).startsWith("[orders] FAILOVER: n2 is primary");
        assertThat(card.at("/actions/0/url").asText()).isEqualTo("https://pgbaton.example.com/clusters/orders");
    }

    @ParameterizedTest
    @CsvSource({"1, delivered", "'', delivered", "Microsoft Teams endpoint returned HTTP error 429, failed"})
    void readsConnectorResultFromBody(String body, String result) throws Exception {
        try (ContractServer connector = new ContractServer(_ -> new Reply(200, body))) {
            assertThat(ContractServer.deliver(new Teams("dba", connector.address("/")), Events.failover("orders"))
                            .label())
                    .isEqualTo(result);
        }
    }
}
