package io.pgbaton.notifier.opsgenie;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.contract.ContractServer.Answer;
import io.pgbaton.notifier.contract.ContractServer.Request;
import io.pgbaton.notifier.contract.JsonShape;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.endpoint.Secret;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests against Opsgenie's documented Alert API.
class OpsgenieTest {

    private static final String KEY = "eb243592-faa2-4ba2-a551q-1afdf565c889";
    private static final String ALIAS = "/v2/alerts/[^/?]{1,1500}";
    private static final JsonShape CREATE = JsonShape.fields()
            .with("message", JsonShape.text(130))
            .may("alias", JsonShape.text(512))
            .may("description", JsonShape.text(15_000))
            .may("tags", JsonShape.list(20, JsonShape.text(50)))
            .may("details", JsonShape.map(".*", JsonShape.text(8_000)))
            .may("entity", JsonShape.text(512))
            .may("source", JsonShape.text(100))
            .may("priority", JsonShape.word("P1", "P2", "P3", "P4", "P5"));
    private static final JsonShape ABOUT = JsonShape.fields()
            .may("user", JsonShape.text(100))
            .may("source", JsonShape.text(100))
            .may("note", JsonShape.text(25_000));

    private final ContractServer server = new ContractServer(OpsgenieTest::answer);
    private final Opsgenie endpoint = new Opsgenie("on-call", server.address(""), Secret.of(KEY));

    private static Answer answer(Request request) {
        if (!request.header("authorization").equals("GenieKey " + KEY)) {
            return new Answer(403, "{\"message\":\"Api Key is not in a valid format!\"}");
        }
        Answer taken = new Answer(202, "{\"result\":\"Request will be processed\",\"took\":0.1,\"requestId\":\"43\"}");
        if (request.path().equals("/v2/alerts")) {
            List<String> problems = new ArrayList<>(request.problems(CREATE));
            int details = request.json().path("details").properties().stream()
                    .mapToInt(each ->
                            each.getKey().length() + each.getValue().asText().length())
                    .sum();
            if (details > 8_000) {
                problems.add("details have " + details + " characters");
            }
            return Answer.unless(problems, 422, taken);
        }
        return request.path().matches(ALIAS + "/(close|acknowledge)\\?identifierType=alias")
                ? Answer.unless(request.problems(ABOUT), 422, taken)
                : new Answer(404, "");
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
                        .isInstanceOf(AttemptOutcome.Delivered.class));
    }

    @Test
    void opensAndClosesAlertUnderSameAlias() throws Exception {
        ContractServer.tell(endpoint, Events.of(EventKind.SERVER_DOWN, "orders", "the server crashed"));
        Request down = server.last();
        ContractServer.tell(endpoint, Events.of(EventKind.SERVER_UP, "orders", "the server runs as STANDBY"));

        assertThat(down.json().path("alias").asText()).isEqualTo("orders/node_down/2");
        assertThat(down.json().path("priority").asText()).isEqualTo("P2");
        assertThat(server.last().path()).isEqualTo("/v2/alerts/orders%2Fnode_down%2F2/close?identifierType=alias");
    }
}
