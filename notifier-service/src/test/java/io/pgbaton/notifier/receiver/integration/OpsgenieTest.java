package io.pgbaton.notifier.receiver.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.contract.ContractServer.Reply;
import io.pgbaton.notifier.contract.ContractServer.Request;
import io.pgbaton.notifier.contract.JsonShape;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.receiver.Secret;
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
            .optional("alias", JsonShape.text(512))
            .optional("description", JsonShape.text(15_000))
            .optional("tags", JsonShape.list(20, JsonShape.text(50)))
            .optional("details", JsonShape.map(".*", JsonShape.text(8_000)))
            .optional("entity", JsonShape.text(512))
            .optional("source", JsonShape.text(100))
            .optional("priority", JsonShape.oneOf("P1", "P2", "P3", "P4", "P5"));
    private static final JsonShape ACTION = JsonShape.fields()
            .optional("user", JsonShape.text(100))
            .optional("source", JsonShape.text(100))
            .optional("note", JsonShape.text(25_000));

    private final ContractServer server = new ContractServer(OpsgenieTest::validate);
    private final Opsgenie endpoint = new Opsgenie("on-call", server.address(""), Secret.of(KEY));

    private static Reply validate(Request request) {
        if (!request.header("authorization").equals("GenieKey " + KEY)) {
            return new Reply(403, "{\"message\":\"Api Key is not in a valid format!\"}");
        }
        Reply accepted = new Reply(202, "{\"result\":\"Request will be processed\",\"took\":0.1,\"requestId\":\"43\"}");
        if (request.path().equals("/v2/alerts")) {
            List<String> problems = new ArrayList<>(request.problems(CREATE));
            int details = request.json().path("details").properties().stream()
                    .mapToInt(each ->
                            each.getKey().length() + each.getValue().asText().length())
                    .sum();
            if (details > 8_000) {
                problems.add("details have " + details + " characters");
            }
            return Reply.unless(problems, 422, accepted);
        }
        return request.path().matches(ALIAS + "/(close|acknowledge)\\?identifierType=alias")
                ? Reply.unless(request.problems(ACTION), 422, accepted)
                : new Reply(404, "");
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
                        .isInstanceOf(AttemptOutcome.Delivered.class));
    }

    @Test
    void opensAndClosesAlertUnderSameAlias() throws Exception {
        ContractServer.deliver(endpoint, Events.of(EventKind.SERVER_DOWN, "orders", "the server crashed"));
        Request down = server.last();
        ContractServer.deliver(endpoint, Events.of(EventKind.SERVER_UP, "orders", "the server runs as STANDBY"));

        assertThat(down.json().path("alias").asText()).isEqualTo("orders/node_down/2");
        assertThat(down.json().path("priority").asText()).isEqualTo("P2");
        assertThat(server.last().path()).isEqualTo("/v2/alerts/orders%2Fnode_down%2F2/close?identifierType=alias");
    }
}
