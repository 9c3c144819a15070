package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.contract.CallbackFixtures;
import io.pgbaton.notifier.receiver.Secret;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the service under Quarkus with authentication enabled.
@QuarkusTest
@QuarkusTestResource(value = SecuredNotifier.class, restrictToAnnotatedClass = true)
@Tag("notifier")
class SecuredNotifierTest extends NotifierApiTestBase {
    private static final String FORM = "application/x-www-form-urlencoded";

    private HttpResponse<String> asAlice(String method, String path, String body) {
        return send(
                method,
                path,
                body,
                "Content-Type",
                JSON,
                "Authorization",
                "Bearer " + System.getProperty(SecuredNotifier.TOKEN));
    }

    @BeforeEach
    void awaitLog() {
        await().atMost(TIMEOUT)
                .until(() -> asAlice("GET", "/api/v1/silences", "").statusCode() == 200);
    }

    @Test
    void attributesSilenceToAuthenticatedUser() {
        String silence = "{\"clusters\":\"orders\",\"until\":\"" + Instant.now().plusSeconds(60)
                + "\",\"by\":\"mallory\",\"reason\":\"new disks\"}";

        assertThat(send("POST", "/api/v1/silences", silence, "Content-Type", JSON)
                        .statusCode())
                .isEqualTo(401);
        assertThat(asAlice("POST", "/api/v1/silences", silence).body()).contains("\"by\":\"alice (mallory)\"");
        assertThat(asAlice("GET", "/api/v1/silences", "").body()).contains("\"by\":\"alice (mallory)\"");
    }

    @Test
    void callbacksRequireSignatureInsteadOfLogin() {
        String pressed = CallbackFixtures.slackButtonClick("take_on", "inc_0");
        String now = Long.toString(Instant.now().getEpochSecond());
        String key = SecuredNotifier.SECRETS.getOrDefault("slack-signing", "");
        String signature = "v0=" + CallbackFixtures.hmac(Secret.of(key), "v0:" + now + ":" + pressed);

        HttpResponse<String> response = send(
                "POST",
                "/api/v1/hooks/slack",
                pressed,
                "Content-Type",
                FORM,
                "X-Slack-Request-Timestamp",
                now,
                "X-Slack-Signature",
                signature);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("{\"acknowledged\":[]}");
        assertThat(send("POST", "/api/v1/hooks/slack", pressed, "Content-Type", FORM)
                        .statusCode())
                .isEqualTo(401);
        assertThat(send("POST", "/api/v1/hooks/pagerduty", "{}", "Content-Type", JSON)
                        .statusCode())
                .isEqualTo(401);
        assertThat(send("POST", "/api/v1/silences", pressed, "Content-Type", FORM)
                        .statusCode())
                .as("only the Slack callback accepts forms")
                .isEqualTo(415);
    }

    private static String tables() throws SQLException {
        StringBuilder all = new StringBuilder();
        String url = ConfigProvider.getConfig().getValue("quarkus.datasource.jdbc.url", String.class);
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement();
                var row = statement.executeQuery("SELECT query_to_xml('SELECT * FROM notifier.' || table_name,"
                        + " true, false, '')::text FROM information_schema.tables WHERE table_schema = 'notifier'")) {
            while (row.next()) {
                all.append(row.getString(1));
            }
        }
        return all.toString();
    }

    @Test
    void neverExposesSecretsWhenDeliveriesFail() throws Exception {
        publish(Events.of(EventKind.FAILOVER_HALTED, "secrets", "two timelines"));
        String deliveriesPath = "/api/v1/deliveries?limit=100&event=failover_halted";
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                asAlice("GET", deliveriesPath, "").body().split("\"state\":\"dead\"", -1))
                        .as("number of dead deliveries plus one")
                        .hasSize(8));

        Map<String, String> outputs = new HashMap<>();
        outputs.put("log", Files.readString(Path.of(System.getProperty(SecuredNotifier.LOG))));
        outputs.put("tables", tables());
        outputs.put("metrics", asAlice("GET", "/metrics", "").body());
        outputs.put("deliveries", asAlice("GET", deliveriesPath, "").body());
        for (JsonNode target : JsonCodec.mapper()
                .readTree(asAlice("GET", "/api/v1/targets", "").body())) {
            String name = target.asText();
            HttpResponse<String> preview = asAlice("GET", "/api/v1/targets/preview?target=" + name, "");
            assertThat(preview.statusCode()).as(preview.body()).isEqualTo(200);
            outputs.put("preview of " + name, preview.body());
            outputs.put(
                    "test of " + name,
                    asAlice("POST", "/api/v1/targets/test", "{\"target\":\"" + name + "\",\"by\":\"alice\"}")
                            .body());
        }

        assertThat(outputs).hasSize(4 + 2 * 7);
        assertThat(outputs.get("deliveries")).as("echoed secrets").contains("***");
        outputs.forEach((source, text) -> SecuredNotifier.SECRETS
                .values()
                .forEach(secret -> assertThat(text)
                        .as(source)
                        .doesNotContain(
                                secret.substring(secret.lastIndexOf('/') + 1).replace("whsec_", ""))));
    }
}
