package io.pgbaton.notifier.receiver.alertmanager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.contract.ContractServer.Reply;
import io.pgbaton.notifier.contract.ContractServer.Request;
import io.pgbaton.notifier.contract.JsonShape;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests against Alertmanager's API v2 specification and the additional checks in its source code.
class AlertmanagerTest {

    private static final String LABEL = "[a-zA-Z_][a-zA-Z0-9_]*";
    private static final JsonShape ALERTS = JsonShape.list(
            10_000,
            JsonShape.fields()
                    .with("labels", JsonShape.map(LABEL, JsonShape.text(100_000)))
                    .optional("annotations", JsonShape.map(LABEL, JsonShape.text(100_000)))
                    .optional("startsAt", JsonShape.time())
                    .optional("endsAt", JsonShape.time())
                    .optional("generatorURL", JsonShape.matching("https?://.*")));

    private final ContractServer server = new ContractServer(AlertmanagerTest::validate);
    private final Alertmanager endpoint =
            new Alertmanager("am", server.address("/alerts/"), Map.of("team", "payments"), true);

    private static Reply validate(Request request) {
        if (!request.path().equals("/alerts/api/v2/alerts")) {
            return new Reply(404, "");
        }
        List<String> problems = new ArrayList<>(request.problems(ALERTS));
        for (JsonNode alert : request.json()) {
            if (!alert.at("/labels").has("alertname")) {
                problems.add("no alertname");
            }
            if (alert.has("startsAt")
                    && Instant.parse(alert.get("startsAt").asText())
                            .isAfter(Instant.parse(alert.path("endsAt").asText()))) {
                problems.add("start time must be before end time");
            }
        }
        return Reply.unless(problems, 400, new Reply(200, ""));
    }

    @AfterEach
    void close() {
        server.close();
    }

    private JsonNode deliver(ClusterEvent event) throws InterruptedException {
        assertThat(ContractServer.deliver(endpoint, event)).isEqualTo(new AttemptOutcome.Delivered("HTTP 200"));
        return server.last().json().get(0);
    }

    @Test
    void deliversEveryEventType() {
        assertThat(Events.all()).allSatisfy(this::deliver);
    }

    @Test
    void resolvesAlertWithSameLabels() throws Exception {
        JsonNode lost = deliver(Events.of(EventKind.FAILOVER_STARTED, "orders", "primary n1 is lost"));
        JsonNode worse = deliver(Events.of(EventKind.FAILOVER_REFUSED, "orders", "no standby can be promoted"));
        JsonNode resolved = deliver(Events.failover("orders"));

        assertThat(lost.at("/labels/alertname").asText()).isEqualTo("PgbatonPrimaryLost");
        assertThat(lost.at("/labels/severity").asText()).isEqualTo("critical");
        assertThat(lost.at("/labels/team").asText()).isEqualTo("payments");
        assertThat(List.of(worse.get("labels"), resolved.get("labels"))).containsOnly(lost.get("labels"));
        assertThat(Instant.parse(lost.get("endsAt").asText())).isAfter(ContractServer.NOW.plusSeconds(600));
        assertThat(Instant.parse(resolved.get("endsAt").asText())).isBefore(ContractServer.NOW);
    }

    @Test
    void oneOffAlertExpiresAutomatically() throws Exception {
        JsonNode refused = deliver(Events.of(EventKind.REQUEST_REFUSED, "orders", "no"));

        assertThat(Instant.parse(refused.get("endsAt").asText()))
                .isBetween(ContractServer.NOW, ContractServer.NOW.plusSeconds(3600));
    }

    @Test
    void addsClusterLabelsWithoutOverridingOthers() throws Exception {
        JsonNode lost = deliver(Events.of(EventKind.FAILOVER_STARTED, "orders", "primary n1 is lost")
                .labelled(Map.of("tier", "1", "team", "shop", "severity", "low", "about", "money")));

        assertThat(lost.at("/labels/tier").asText()).isEqualTo("1");
        assertThat(lost.at("/labels/team").asText()).isEqualTo("payments");
        assertThat(lost.at("/labels/severity").asText()).isEqualTo("critical");
        assertThat(lost.at("/labels").has("about")).isFalse();
    }
}
