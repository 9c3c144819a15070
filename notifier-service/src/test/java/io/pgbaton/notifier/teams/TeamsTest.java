package io.pgbaton.notifier.teams;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.contract.ContractServer.Answer;
import io.pgbaton.notifier.contract.ContractServer.Request;
import io.pgbaton.notifier.contract.JsonShape;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests against Microsoft's documentation of Teams workflows and adaptive cards.
class TeamsTest {

    private static final int LARGEST = 28 * 1024;
    private static final JsonShape CARD = JsonShape.fields()
            .may("$schema", JsonShape.word("http://adaptivecards.io/schemas/adaptive-card.json"))
            .with("type", JsonShape.word("AdaptiveCard"))
            .with("version", JsonShape.matching("1\\.[0-5]"))
            .with("body", JsonShape.list(100, TeamsTest::element))
            .may(
                    "actions",
                    JsonShape.list(
                            6,
                            JsonShape.fields()
                                    .with("type", JsonShape.word("Action.OpenUrl"))
                                    .with("title", JsonShape.text(100))
                                    .with("url", JsonShape.matching("https?://.*"))));
    private static final JsonShape MESSAGE = JsonShape.fields()
            .with("type", JsonShape.word("message"))
            .with(
                    "attachments",
                    JsonShape.list(
                            1,
                            JsonShape.fields()
                                    .with("contentType", JsonShape.word("application/vnd.microsoft.card.adaptive"))
                                    .may("contentUrl", (_, _) -> List.of())
                                    .with("content", CARD)));

    private final ContractServer server = new ContractServer(TeamsTest::answer);
    private final Teams endpoint = new Teams("dba", server.address("/workflows/1/triggers?sig=secret"));

    private static List<String> element(String at, JsonNode element) {
        JsonShape.Fields typed = JsonShape.fields().with("type", JsonShape.word("TextBlock", "FactSet"));
        JsonShape shape = element.path("type").asText().equals("TextBlock")
                ? typed.with("text", JsonShape.text(LARGEST))
                        .may("weight", JsonShape.word("Lighter", "Default", "Bolder"))
                        .may(
                                "color",
                                JsonShape.word("Default", "Dark", "Light", "Accent", "Good", "Warning", "Attention"))
                        .may("wrap", JsonShape.yesOrNo())
                : typed.with(
                        "facts",
                        JsonShape.list(
                                100,
                                JsonShape.fields()
                                        .with("title", JsonShape.text(LARGEST))
                                        .with("value", JsonShape.text(LARGEST))));
        return shape.problems(at, element);
    }

    private static Answer answer(Request request) {
        return request.body().getBytes(StandardCharsets.UTF_8).length > LARGEST
                ? new Answer(413, "too large")
                : Answer.unless(request.problems(MESSAGE), 400, new Answer(202, ""));
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void deliversEveryEventType() {
        assertThat(Events.all())
                .allSatisfy(event -> assertThat(ContractServer.tell(endpoint, event))
                        .as(event.subject().kind())
                        .isEqualTo(new AttemptOutcome.Delivered("HTTP 202")));
    }

    @Test
    void rendersFailoverAsCardWithLink() throws Exception {
        ContractServer.tell(endpoint, Events.failover("orders"));

        JsonNode card = server.last().json().at("/attachments/0/content");
        assertThat(card.at("/body/0/text").asText()).startsWith("[orders] FAILOVER: n2 is primary");
        assertThat(card.at("/actions/0/url").asText()).isEqualTo("https://pgbaton.example.com/clusters/orders");
    }
}
